package io.reprise.broker.engine.store;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.boot.registry.classloading.internal.ClassLoaderServiceImpl;
import org.hibernate.boot.registry.classloading.internal.TcclLookupPrecedence;
import org.hibernate.bytecode.spi.BytecodeProvider;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.jpa.HibernatePersistenceProvider;

/** Starts the persistence unit of {@code META-INF/persistence.xml}. */
final class PersistenceUnit extends HibernatePersistenceProvider {
    private static final String NAME = "reprise";

    private PersistenceUnit() {}

    /** Returns a factory that the caller closes. */
    static SessionFactory open(DataSource dataSource) {
        ClassLoader loader = PersistenceUnit.class.getClassLoader();
        Map<String, Object> settings = Map.of(
                AvailableSettings.JAKARTA_NON_JTA_DATASOURCE,
                dataSource,
                AvailableSettings.JSON_FORMAT_MAPPER,
                new NoJsonMapping(),
                // Hibernate looks for persistence.xml with this setting, not with the service that it is given.
                AvailableSettings.CLASSLOADERS,
                List.of(loader));
        return Objects.requireNonNull(
                        new PersistenceUnit()
                                .getEntityManagerFactoryBuilderOrNull(NAME, settings, new WithoutProxies(loader)),
                        "The persistence unit '" + NAME + "' is not on the class path")
                .build()
                .unwrap(SessionFactory.class);
    }

    /**
     * Hides Hibernate's bytecode provider, for which there is no setting. No entity is loaded lazily, and generating the unused
     * proxy classes would slow every start.
     */
    private static final class WithoutProxies extends ClassLoaderServiceImpl {
        private static final long serialVersionUID = 1L;

        WithoutProxies(ClassLoader loader) {
            super(List.of(loader), TcclLookupPrecedence.AFTER);
        }

        @Override
        public <S> Collection<S> loadJavaServices(Class<S> contract) {
            return contract == BytecodeProvider.class ? List.of() : super.loadJavaServices(contract);
        }
    }
}
