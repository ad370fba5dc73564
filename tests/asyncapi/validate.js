// Validates an AsyncAPI 3.0 document with the schema of the specification, and its examples with their own schemas.
const fs = require("fs");
const Ajv = require("ajv");

const document = JSON.parse(fs.readFileSync(process.argv[2], "utf8"));
const ajv = new Ajv({ strict: false, validateFormats: false, validateSchema: false, meta: false });
const check = (schema, value) => {
  if (!ajv.validate(schema, value)) {
    console.error(ajv.errorsText());
    process.exit(1);
  }
};

check(require("@asyncapi/specs/schemas/3.0.0.json"), document);
ajv.addSchema({ components: document.components }, "document");
for (const { payload, examples = [] } of Object.values(document.components.messages)) {
  for (const example of payload ? examples : []) {
    check({ $ref: "document" + payload.$ref }, example.payload);
  }
}
