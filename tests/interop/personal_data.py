"""Decrypts values of `outbox-personal-data` with PyNaCl, by the book's description of the format.

Reads a document like `test-vectors.json` from the standard input. Prints the decrypted `values`
and `invalid` texts as one JSON list: `{"value": ...}`, `"erased"` or `"error"` for each.
"""

# ANCHOR: decrypt
import base64
import hashlib
import json
import re

from nacl.bindings import crypto_aead_xchacha20poly1305_ietf_decrypt as xchacha_decrypt

ERASED = object()


def master_id(master_key):
    return hashlib.sha256(b"pd1.master." + master_key).hexdigest()[:16]


def decrypt(text, rows, master_keys):
    """`rows` has the rows of `personal_key` by `key_id`, and `master_keys` the keys by their id."""
    match = re.fullmatch(r"(pd1\.([0-9a-f]{32}))\.([A-Za-z0-9_-]+)", text)
    if not match:
        raise ValueError("not an encrypted value")
    header, key_id, body = match.groups()
    row = rows[key_id]  # a missing row is an error, not an erasure
    if row["erased_at"] is not None:
        return ERASED
    wrapped, master_key = row["wrapped_key"], master_keys[row["master_id"]]
    associated = f"pd1.key.{key_id}.{row['subject']}".encode()
    key = xchacha_decrypt(wrapped[24:], associated, wrapped[:24], master_key)
    body = base64.urlsafe_b64decode(body + "=" * (-len(body) % 4))
    return json.loads(xchacha_decrypt(body[24:], header.encode(), body[:24], key))
# ANCHOR_END: decrypt


def main():
    import sys

    from nacl.exceptions import CryptoError

    document = json.load(sys.stdin.buffer)
    master_key = bytes.fromhex(document["master_key"])
    rows = {row["key_id"]: row for row in document["rows"]}
    for row in rows.values():
        row["wrapped_key"] = bytes.fromhex(row["wrapped_key"] or "")
    results = []
    for case in document["values"] + document["invalid"]:
        try:
            value = decrypt(case["text"], rows, {master_id(master_key): master_key})
            results.append("erased" if value is ERASED else {"value": value})
        except (CryptoError, KeyError, ValueError):
            results.append("error")
    json.dump(results, sys.stdout)


if __name__ == "__main__":
    main()
