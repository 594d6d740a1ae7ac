package io.reprise.broker.cli.recovery;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;

/**
 * The statement with which an application's backup file tells the broker that it was loaded. It ignores errors, so that the file also loads
 * on a server without the broker, and for a user who may not write to the broker's schema.
 *
 * @param id differs for each backup, and appears in the refusal of a wrong file
 */
record BackupMark(String brokerSchema, String id) {
    static BackupMark of(String brokerSchema, String point, Instant now) {
        return new BackupMark(brokerSchema, "restore point '" + point + "' of " + now);
    }

    /** Returns nothing for the broker's own file. */
    String sqlFor(String schema) {
        if (schema.equals(brokerSchema)) {
            return "";
        }
        String block =
                "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; REPLACE INTO `%s`.loaded_backup VALUES (%s, %s); COMMIT; END"
                        .formatted(brokerSchema.replace("`", "``"), literal(schema), literal(id));
        return "-- This file belongs to " + id.replaceAll("\\p{Cc}", " ")
                + ". The next statement tells the broker that it was loaded.\n" + "EXECUTE IMMEDIATE '"
                + block.replace("'", "''") + "';\n";
    }

    private static String literal(String text) {
        return "_utf8mb4 0x" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }
}
