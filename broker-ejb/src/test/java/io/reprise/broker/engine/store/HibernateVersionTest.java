package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.hibernate.Version;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The full stage repeats this package on another Hibernate, which proves nothing if the usual one stays on the class path. */
class HibernateVersionTest {
    @Test
    @EnabledIfSystemProperty(named = "test.hibernate", matches = ".+")
    void theStoreRunsOnTheVersionThatTheBuildNames() {
        assertThat(Version.getVersionString()).isEqualTo(System.getProperty("test.hibernate"));
    }
}
