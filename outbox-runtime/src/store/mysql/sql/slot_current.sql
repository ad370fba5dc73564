timestampdiff(MICROSECOND, '2000-01-01', utc_timestamp(6)) DIV 100000 % 256
