-- Brokers of 1.x refuse the schema as soon as this migration is recorded. Its statement changes no data, but fails for a user who
-- may not alter tables, while the way back is still open.
ALTER TABLE format_level WAIT 1 COMMENT = 'One row for each finalized format level', ALGORITHM = INSTANT;
