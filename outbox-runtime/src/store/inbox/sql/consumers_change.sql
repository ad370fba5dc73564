-- Gives the list of consumers its next number. Other changes of the list wait for the end of the transaction.

-- on postgres, sqlite, mysql
UPDATE inbox_group SET consumer_list = consumer_list + 1
