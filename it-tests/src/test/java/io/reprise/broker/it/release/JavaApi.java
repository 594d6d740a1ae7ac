package io.reprise.broker.it.release;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.DatabaseFailure;
import io.reprise.broker.it.junit.Injected;
import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.RepriseTest;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.RepriseServerSetup;
import io.reprise.broker.it.suite.SharedDatabase;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.vpn.Redelivery;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.Routing;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the public signatures of the test kit, the singletons, {@link EmbeddedBroker} and of every Reprise type that they expose.
 * Each line starts with the name of its type. Inherited members are included, so a member may move to a supertype.
 */
final class JavaApi {
    /** Marks the additional line of a method that an application's implementation has to provide. */
    static final String MUST_IMPLEMENT = " must implement ";

    private static final Pattern OWN_TYPE = Pattern.compile("io\\.reprise\\.[\\w.$]+");

    /** The entry points, and the types that callers need although no signature names them. */
    private static final List<Class<?>> ROOTS = List.of(
            EmbeddedBroker.class,
            Routing.class,
            Replay.class,
            Redelivery.class,
            RepriseTest.class,
            RepriseArquillianTest.class,
            Injected.class,
            TestBroker.class,
            BrokerDatabase.class,
            BrokerEar.class,
            RepriseClient.class,
            RepriseServerSetup.class,
            SharedDatabase.class,
            SubjectClient.class,
            DatabaseDump.class,
            DatabaseFailure.class,
            BrokerException.class,
            DefinitionsReader.class,
            AclProfileAttributes.class,
            ClientUsernameAttributes.class,
            EndpointAttributes.class,
            ReplayLogAttributes.class,
            VpnAttributes.class);

    private JavaApi() {}

    static Set<String> describe() {
        Set<String> lines = new TreeSet<>();
        Set<Class<?>> visited = new HashSet<>();
        Deque<Class<?>> pending = new ArrayDeque<>(ROOTS);
        while (!pending.isEmpty()) {
            Class<?> type = pending.remove();
            if (isVisible(type.getModifiers()) && visited.add(type)) {
                for (String signature : signatures(type)) {
                    lines.add(type.getName() + signature);
                    OWN_TYPE.matcher(signature).results().forEach(name -> pending.add(load(name.group())));
                }
            }
        }
        return lines;
    }

    private static List<String> signatures(Class<?> type) {
        List<String> signatures = new ArrayList<>(List.of(type.isInterface() ? " interface" : " class"));
        boolean extensible = !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
        if (extensible) {
            signatures.add(" extensible");
        }
        visible(type.getDeclaredConstructors()).forEach(each -> signatures.add(" new" + parameters(each)));
        hierarchy(type)
                .filter(each -> each != type && isVisible(each.getModifiers()))
                .forEach(each -> signatures.add(" extends " + each.getName()));
        hierarchy(type)
                .filter(each -> OWN_TYPE.matcher(each.getName()).matches())
                .forEach(each -> addMembers(each, signatures));
        Stream.of(type.getMethods())
                .filter(each -> extensible && Modifier.isAbstract(each.getModifiers()))
                .forEach(each -> signatures.add(MUST_IMPLEMENT + each.getName() + parameters(each)));
        return signatures;
    }

    private static void addMembers(Class<?> type, List<String> signatures) {
        Stream.of(type.getDeclaredClasses())
                .filter(each -> isVisible(each.getModifiers()))
                .forEach(each -> signatures.add(" contains " + each.getName()));
        visible(type.getDeclaredFields()).forEach(each -> signatures.add(member(each, each.getGenericType())));
        visible(type.getDeclaredMethods())
                .forEach(each -> signatures.add(member(each, each.getGenericReturnType()) + parameters(each)));
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(JavaApi::hierarchy));
    }

    private static String member(Member member, Type type) {
        int modifiers = member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC);
        return " " + Modifier.toString(modifiers) + " " + type.getTypeName() + " " + member.getName();
    }

    private static String parameters(Executable executable) {
        String thrown = names(executable.getGenericExceptionTypes());
        return "(" + names(executable.getGenericParameterTypes()) + (executable.isVarArgs() ? "...)" : ")")
                + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    private static <M extends Member> Stream<M> visible(M[] members) {
        return Stream.of(members).filter(each -> isVisible(each.getModifiers()) && !each.isSynthetic());
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, JavaApi.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("A public signature names the missing type " + name, e);
        }
    }
}
