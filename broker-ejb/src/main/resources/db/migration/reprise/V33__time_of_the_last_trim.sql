-- When the newest message that has left the replay log was stored. It stays 0 until the next trim.
ALTER TABLE checkpoint
  ADD COLUMN trimmed_through_time BIGINT NOT NULL DEFAULT 0;
