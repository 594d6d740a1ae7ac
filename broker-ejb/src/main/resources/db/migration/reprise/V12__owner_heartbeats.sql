-- address and released apply only while heartbeat_epoch equals epoch. A broker that relies on the named lock raises
-- epoch and leaves these columns unchanged.
ALTER TABLE vpn_owner
  ADD COLUMN heartbeat_epoch BIGINT       NOT NULL DEFAULT 0,
  ADD COLUMN address         VARCHAR(255) NOT NULL DEFAULT '',
  ADD COLUMN released        BOOLEAN      NOT NULL DEFAULT FALSE;
