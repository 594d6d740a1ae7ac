-- Rows through which an application commits its acknowledgements and sends in its own database transaction.
-- The application's user may update seq and unit. The unit is encrypted with the VPN's key, which that user cannot read.
CREATE TABLE commit_slot (
  id    BIGINT      NOT NULL,
  vpn   VARCHAR(32) NOT NULL,
  epoch BIGINT      NOT NULL,
  seq   BIGINT      NOT NULL,
  unit  LONGBLOB    NULL,
  PRIMARY KEY (id),
  KEY commit_slot_vpn (vpn)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;

CREATE TABLE commit_slot_key (
  vpn    VARCHAR(32)   NOT NULL,
  secret VARBINARY(32) NOT NULL,
  PRIMARY KEY (vpn)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_nopad_bin;
