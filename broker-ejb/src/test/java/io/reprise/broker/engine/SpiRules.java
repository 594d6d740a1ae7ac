package io.reprise.broker.engine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.EndpointsSpi;
import io.reprise.broker.model.spi.LiveSpi;
import io.reprise.broker.model.spi.LockHolderSpi;
import io.reprise.broker.model.spi.MessagesSpi;
import io.reprise.broker.model.spi.PendingOutcomeSpi;
import io.reprise.broker.model.spi.ReplayLogSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.ClusterLock;
import io.reprise.broker.model.vpn.Coordination;
import io.reprise.broker.model.vpn.MessageVpn;
import io.reprise.broker.model.vpn.Redelivery;
import io.reprise.broker.model.vpn.Routing;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Keeps the code of a module on the internal SPI. The engine, the adapter and the web module all apply these rules. */
public final class SpiRules {
    static final String COMPAT = "io.reprise.broker.model.compat";

    /** The public API interfaces that exist only for applications. */
    private static final Set<Class<?>> ADAPTED = Set.of(
            Broker.class,
            MessageVpn.class,
            VpnAdministration.class,
            Routing.class,
            Redelivery.class,
            Coordination.class);

    /** The public API interfaces that the product also uses, each with the SPI subtype that makes its default methods abstract. */
    private static final Map<Class<?>, Class<?>> EXTENDED = Map.of(
            Cluster.class, ClusterSpi.class,
            ClusterLock.Holder.class, LockHolderSpi.class,
            EndpointAdministration.class, EndpointsSpi.class,
            EndpointMessages.class, MessagesSpi.class,
            LiveSubjects.class, LiveSpi.class,
            PendingOutcome.class, PendingOutcomeSpi.class,
            ReplayLog.class, ReplayLogSpi.class);

    /** The classes that give applications the adapters from the public API to the SPI. */
    private static final Set<String> ADAPTER_PROVIDERS = Set.of("Lifecycle", "RoutingBean", "RedeliveryBean");

    private static final DescribedPredicate<JavaClass> PRODUCT = describe(
            "are product code",
            type -> !type.getPackageName().equals(COMPAT)
                    && !isDeprecated(type)
                    && !isAdapted(type)
                    && !ADAPTER_PROVIDERS.contains(type.getSimpleName()));

    @ArchTest
    static final ArchRule onlyAdapterProvidersUseTheCompatibilityPackage =
            noClasses().that(PRODUCT).should().dependOnClassesThat().resideInAPackage(COMPAT);

    @ArchTest
    static final ArchRule nothingDeprecatedIsCalled =
            noClasses().that(PRODUCT).should().accessTargetWhere(describe("it is deprecated", SpiRules::isDeprecated));

    @ArchTest
    static final ArchRule adaptedInterfacesAreNotCalled = noClasses()
            .that(PRODUCT)
            .should()
            .accessTargetWhere(describe("the SPI has a counterpart", SpiRules::callsAnAdaptedInterface));

    @ArchTest
    static final ArchRule noReleasedDefaultIsInherited = noClasses()
            .that(PRODUCT)
            .and()
            .areNotInterfaces()
            .and()
            .resideOutsideOfPackage(PendingOutcome.class.getPackageName())
            .should(be(describe("implementing a released interface in place of its SPI type", SpiRules::skipsTheSpi)));

    /** The JDK's timer thread for {@code CompletableFuture} never ends, and would keep the deployment's class loader alive. */
    @ArchTest
    static final ArchRule theDelayThreadOfTheJdkIsNotStarted = noClasses()
            .should()
            .accessTargetWhere(describe(
                    "it is a timer of CompletableFuture",
                    access -> access.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                            && Set.of("delayedExecutor", "orTimeout", "completeOnTimeout")
                                    .contains(access.getName())));

    private SpiRules() {}

    private static boolean isAdapted(JavaClass type) {
        return ADAPTED.stream().anyMatch(type::isEquivalentTo);
    }

    private static boolean isDeprecated(JavaClass type) {
        return type.isAnnotatedWith(Deprecated.class)
                || type.getEnclosingClass().filter(SpiRules::isDeprecated).isPresent();
    }

    private static boolean isDeprecated(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        return !access.getOrigin().isAnnotatedWith(Deprecated.class)
                && owner.getPackageName().startsWith("io.reprise.")
                && (isDeprecated(owner) || access.getTarget().isAnnotatedWith(Deprecated.class));
    }

    private static boolean callsAnAdaptedInterface(JavaAccess<?> access) {
        return isAdapted(access.getTargetOwner())
                && access.getTarget()
                        .resolveMember()
                        .filter(member -> member.getModifiers().contains(JavaModifier.STATIC))
                        .isEmpty();
    }

    private static boolean skipsTheSpi(JavaClass type) {
        return Stream.concat(
                        ADAPTED.stream(),
                        EXTENDED.entrySet().stream()
                                .filter(each -> !type.isAssignableTo(each.getValue()))
                                .map(Map.Entry::getKey))
                .anyMatch(type::isAssignableTo);
    }
}
