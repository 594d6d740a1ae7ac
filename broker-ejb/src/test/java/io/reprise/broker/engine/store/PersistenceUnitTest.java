package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.store.LogEntry;
import java.sql.SQLException;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.proxy.ProxyFactory;
import org.hibernate.proxy.pojo.bytebuddy.ByteBuddyProxyFactory;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

class PersistenceUnitTest {
    @Test
    void noProxyClassIsGenerated() throws SQLException {
        MariaDbServer server = MariaDbServer.shared();
        MariaDbDataSource dataSource = new MariaDbDataSource(server.url(server.newDatabase()));
        dataSource.setUser(server.user());
        dataSource.setPassword(server.password());

        try (SessionFactory factory = PersistenceUnit.open(dataSource)) {
            ProxyFactory proxies = factory.unwrap(SessionFactoryImplementor.class)
                    .getMappingMetamodel()
                    .getEntityDescriptor(LogEntry.class)
                    .getRepresentationStrategy()
                    .getProxyFactory();

            assertThat(proxies).isNotInstanceOf(ByteBuddyProxyFactory.class);
        }
    }
}
