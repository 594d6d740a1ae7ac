package io.reprise.broker.web;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.reprise.broker.engine.ServerAccessRule;
import io.reprise.broker.engine.SharedRules;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The web module's dependency rules. It reaches the engine only through the SPI, and confines each third-party API to
 * the classes that need it.
 */
@AnalyzeClasses(packages = "io.reprise.broker.web", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchTests sharedRules = ArchTests.in(SharedRules.class);

    @ArchTest
    static final ArchRule reachesTheEngineOnlyThroughTheSpi = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.naming..",
                    "org.jspecify..",
                    "io.reprise.broker.model..",
                    "io.reprise.broker.web..",
                    "jakarta.ws.rs..",
                    "jakarta.servlet..",
                    "io.undertow..",
                    "org.xnio",
                    "org.xnio.conduits",
                    "org.jboss.msc..",
                    "jakarta.websocket..",
                    "jakarta.annotation",
                    "jakarta.json..",
                    "jakarta.ejb",
                    "jakarta.enterprise..",
                    "org.eclipse.microprofile.health",
                    "jakarta.annotation.security",
                    "org.wildfly.security..",
                    "com.nimbusds.jose..",
                    "com.github.benmanes.caffeine.cache",
                    "org.apache.hc..");

    @ArchTest
    static final ArchRule httpClientIsUsedOnlyByHttpPoster = noClasses()
            .that()
            .haveNameNotMatching(".*\\.push\\.(HttpPoster|ResponseExcerpt)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache..", "java.net.http..");

    @ArchTest
    static final ArchRule elytronIsUsedOnlyBySecurityClasses = noClasses()
            .that()
            .resideOutsideOfPackage("io.reprise.broker.web.security")
            .and()
            .doNotHaveSimpleName("ElytronSecrets")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.wildfly..");

    /** Most servers lack MicroProfile Health, so any other class that depended on it would fail to load there. */
    @ArchTest
    static final ArchRule microProfileIsUsedOnlyByHealthProcedures = noClasses()
            .that()
            .haveNameNotMatching(".*\\.health\\.(HealthProcedures|ProcedureBean)")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.eclipse.microprofile..");

    @ArchTest
    static final ArchRule cdiIsUsedOnlyByHealthAndEngineResource = noClasses()
            .that()
            .haveNameNotMatching(".*\\.health\\.(MicroProfileHealth|HealthProcedures|ProcedureBean)")
            .and()
            .doNotHaveSimpleName("EngineResource")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "jakarta.enterprise.inject..", "jakarta.enterprise.event..", "jakarta.enterprise.context..");

    /** Java's LDAP types share JNDI's package. */
    @ArchTest
    static final ArchRule jndiAndEjbAreUsedOnlyInTheBrokerPackage = noClasses()
            .that()
            .resideOutsideOfPackage("io.reprise.broker.web.broker")
            .and()
            .haveNameNotMatching(".*\\.server\\.Ldap(Names|Filter)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("javax.naming..", "jakarta.ejb..");

    /**
     * The types of {@code java.util.concurrent} that may be used. They only hand work to the server's threads or wait
     * for it.
     */
    private static final Set<String> ALLOWED_CONCURRENCY_TYPES = Set.of(
            CompletableFuture.class.getName(),
            CompletionException.class.getName(),
            Executor.class.getName(),
            Future.class.getName(),
            RejectedExecutionException.class.getName(),
            ScheduledExecutorService.class.getName(),
            ScheduledFuture.class.getName(),
            Semaphore.class.getName(),
            ThreadFactory.class.getName(),
            TimeUnit.class.getName());

    @ArchTest
    static final ArchRule createsNoThreadsOfItsOwn = noClasses()
            .should()
            .dependOnClassesThat(describe(
                    "make threads",
                    type -> type.getPackageName().equals("java.util.concurrent")
                            && !ALLOWED_CONCURRENCY_TYPES.contains(type.getName())))
            .orShould()
            .callConstructor(Thread.class, Runnable.class)
            .orShould()
            .callMethodWhere(describe(
                    "a future uses the JDK's threads",
                    call -> call.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                            && call.getName().matches(".*(Async|Timeout|Executor)")
                            && call.getTarget().getRawParameterTypes().stream()
                                    .noneMatch(type -> type.isEquivalentTo(Executor.class))));

    @ArchTest
    static final ArchRule readsTimeOnlyFromAnInjectedClock = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule printsNothing = NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;

    @ArchTest
    static final ArchRule logsThroughSystemLogger = NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;

    @ArchTest
    static final ArchRule logsAreEscaped = noClasses()
            .that()
            .doNotHaveSimpleName("SafeLogger")
            .should()
            .callMethod(System.class, "getLogger", String.class);

    @ArchTest
    static final ArchRule hasNoCycles =
            slices().matching("io.reprise.broker.web.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule resourcePackagesAreIndependent = slices().matching(
                    "io.reprise.broker.web.(management|messaging|receive|live|health)..")
            .should()
            .notDependOnEachOther();

    /** The exception looks for a standard API. */
    @ArchTest
    static final ArchRule serverInternalsHaveOneHome = ServerAccessRule.except("MicroProfileHealth");
}
