-- 0 unless the message was open on a lost remote connection; then its strikes plus one
ALTER TABLE delivery_note ADD COLUMN IF NOT EXISTS doubt INT NOT NULL DEFAULT 0;
