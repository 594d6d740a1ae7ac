-- The log has the last message of every subject whose last message has a higher id than history_floor; -1 if unknown.
-- From this version on, entry_block also has rows of format 3.
ALTER TABLE checkpoint
  ADD COLUMN history_floor BIGINT NOT NULL DEFAULT -1;
