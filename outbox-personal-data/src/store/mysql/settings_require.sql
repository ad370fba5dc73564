UPDATE personal_store JOIN (SELECT CAST(? AS SIGNED) AS needed) AS given ON migration < needed
SET migration = needed, compatible_from = needed
