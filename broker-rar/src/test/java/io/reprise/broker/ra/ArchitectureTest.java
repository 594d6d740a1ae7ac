package io.reprise.broker.ra;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasOwner;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import io.reprise.broker.engine.ServerAccessRule;
import io.reprise.broker.engine.SharedRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The adapter's dependency rules. It reaches the engine only through the SPI, and confines each third-party API to the
 * packages that need it.
 */
@AnalyzeClasses(packages = "io.reprise.broker.ra", importOptions = DoNotIncludeTests.class)
@ArchTag("no-linked-rerun")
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
                    "javax.security.auth..",
                    "javax.sql..",
                    "javax.transaction.xa..",
                    "org.jspecify..",
                    "org.apache.qpid.jms..",
                    "org.apache.qpid.protonj2..",
                    "org.apache.activemq.artemis..",
                    "io.netty..",
                    "javax.net.ssl..",
                    "org.jboss.tm..",
                    "io.opentelemetry..",
                    "jakarta.enterprise.inject..",
                    "jakarta.jms..",
                    "jakarta.resource..",
                    "jakarta.transaction..",
                    "io.reprise.broker.model..",
                    "io.reprise.broker.ra..");

    @ArchTest
    static final ArchRule doesNotDependOnJpaEntities =
            noClasses().should().dependOnClassesThat().resideInAPackage("io.reprise.broker.model.store..");

    @ArchTest
    static final ArchRule jmsApiDoesNotDependOnTheContainer = noClasses()
            .that()
            .resideInAPackage("io.reprise.broker.ra.jms..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("jakarta.resource..", "jakarta.transaction..", "javax.naming..");

    @ArchTest
    static final ArchRule qpidJmsIsUsedOnlyInJmsAndOutbound = noClasses()
            .that()
            .resideOutsideOfPackages("io.reprise.broker.ra.jms..", "io.reprise.broker.ra.outbound..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.qpid.jms..");

    @ArchTest
    static final ArchRule artemisCodecIsUsedOnlyInCore = noClasses()
            .that()
            .resideOutsideOfPackage("io.reprise.broker.ra.core..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.activemq..");

    @ArchTest
    static final ArchRule serverObjectsLeaveTheirHomeOnlyForArtemis = noClasses()
            .that()
            .resideOutsideOfPackages("io.reprise.broker.ra.server", "io.reprise.broker.ra.artemis")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("ServerObject");

    @ArchTest
    static final ArchRule openTelemetryAndCdiAreUsedOnlyInTrace = noClasses()
            .that()
            .resideOutsideOfPackage("io.reprise.broker.ra.trace..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.opentelemetry..", "jakarta.enterprise..");

    @ArchTest
    static final ArchRule jndiIsUsedOnlyByServerNaming = noClasses()
            .that()
            .doNotHaveSimpleName("ServerNaming")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("javax.naming.InitialContext");

    @ArchTest
    static final ArchRule createsNoThreadsOfItsOwn = noClasses()
            .that()
            .doNotHaveSimpleName("WireThreads")
            .and()
            .doNotHaveSimpleName("CachedThreads")
            .and()
            .doNotHaveSimpleName("InlineExecutor")
            .should()
            .callConstructorWhere(constructorOf(Thread.class))
            .orShould()
            .callConstructorWhere(constructorOf(Timer.class))
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Executors.class, ThreadPoolExecutor.class);

    @ArchTest
    static final ArchRule readsTimeOnlyFromAnInjectedClock = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .accessTargetWhere(DescribedPredicate.describe(
                    "is a member of Date other than toInstant, which the dates of an X509Certificate need",
                    access -> access.getTargetOwner().isEquivalentTo(Date.class)
                            && !access.getName().equals("toInstant")))
            .orShould(ArchConditions.have(DescribedPredicate.describe(
                    "a field, parameter or result of type Date",
                    type -> type.getMembers().stream()
                            .flatMap(member -> member.getAllInvolvedRawTypes().stream())
                            .anyMatch(used -> used.isEquivalentTo(Date.class)))));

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
            slices().matching("io.reprise.broker.ra.(**)").should().beFreeOfCycles();

    /** The subpackages of {@code ra.inbound}. Each may use only those after it, and none may use {@code ra.inbound} itself. */
    private static final List<String> INBOUND_ORDER = List.of(
            "advice",
            "application",
            "activation",
            "binding",
            "session",
            "settlement",
            "ahead",
            "outcome",
            "destination",
            "settings");

    @ArchTest
    static void deliveryToBeansDependsOneWay(JavaClasses adapter) {
        String inbound = "io.reprise.broker.ra.inbound";
        List<String> above = new ArrayList<>(List.of(inbound));
        for (String name : INBOUND_ORDER) {
            noClasses()
                    .that()
                    .resideInAPackage(inbound + "." + name)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(above.toArray(String[]::new))
                    .check(adapter);
            above.add(inbound + "." + name);
        }
        classes()
                .that()
                .resideInAPackage(inbound + "..")
                .should()
                .resideInAnyPackage(above.toArray(String[]::new))
                .check(adapter);
    }

    @ArchTest
    static final ArchRule hasNoCatchAllPackages =
            noClasses().should().resideInAnyPackage("..util..", "..common..", "..dto..", "..impl..", "..helper..");

    private static DescribedPredicate<JavaCall<?>> constructorOf(Class<?> type) {
        return JavaCall.Predicates.target(HasOwner.Predicates.With.owner(JavaClass.Predicates.assignableTo(type)));
    }

    /** The exceptions reflect on applications' classes, and on libraries that the EAR ships. */
    @ArchTest
    static final ArchRule serverInternalsHaveOneHome = ServerAccessRule.except(
            "EngineFilter",
            "BeanEndpoint",
            "ExceptionNames",
            "LibraryThreads",
            "ArtemisObjects",
            "ForeignStreams",
            "ObjectReader");
}
