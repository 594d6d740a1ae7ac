package io.reprise.broker.it.release;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Opens the databases that each release held below its own format level, with {@code reprise.upgrade.hold} still set. */
@Tag("slow")
class HeldDataTest {
    /** At level 1. */
    @Nested
    class Release10 extends SchemaV18Checks {
        Release10(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.0.0");
        }
    }

    /** At level 1. */
    @Nested
    class Release11 extends SchemaV18Checks {
        Release11(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.1.0");
        }
    }

    /** At level 1. */
    @Nested
    class Release12 extends SchemaV18Checks {
        Release12(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.2.0");
        }
    }

    /** At level 4. */
    @Nested
    class Release13 extends SchemaV27Checks {
        Release13(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.3.0");
        }
    }

    /** At level 5. */
    @Nested
    class Release14 extends SchemaV29DataTest {
        Release14(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.4.0");
        }
    }

    /** At level 5. */
    @Nested
    class Release15 extends SchemaV29DataTest {
        Release15(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.5.0");
        }
    }

    /** At level 5. */
    @Nested
    class Release16 extends SchemaV29DataTest {
        Release16(String vpnName) {
            super(vpnName);
        }

        @BeforeAll
        static void openTheDump() throws IOException {
            openHeld("1.6.0");
        }
    }
}
