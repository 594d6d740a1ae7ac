package io.reprise.broker.web.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A resource method with its description. */
record DescribedMethod(ResourceMethod method, Description description) {
    /** Methods that always return an error and are therefore left out of the document, each with the reason. */
    private static final Map<String, String> ERROR_ONLY_METHODS = Map.ofEntries(
            Map.entry("UnsupportedCollections.get", "what is not built is refused by name"),
            Map.entry("UnsupportedCollections.post", "what is not built is refused by name"),
            Map.entry("UnsupportedCollections.put", "what is not built is refused by name"),
            Map.entry("UnsupportedCollections.patch", "what is not built is refused by name"),
            Map.entry("UnsupportedCollections.delete", "what is not built is refused by name"),
            Map.entry("ClientProfiles.create", "there is only the default profile"),
            Map.entry("EndpointActions.other", "an action that there isn't"),
            Map.entry("ReplayLogActions.other", "an action that there isn't"),
            Map.entry("Subscriptions.change", "a subscription has nothing to change"),
            Map.entry("ConfigObjects.changeOwned", "an exception has nothing to change"));

    /** Returns every resource method with its description, except the methods that always return an error. */
    static List<DescribedMethod> all() {
        Map<String, List<Description>> descriptions = descriptions();
        List<DescribedMethod> result = new ArrayList<>();
        TreeSet<String> unused = new TreeSet<>(descriptions.keySet());
        unused.addAll(ERROR_ONLY_METHODS.keySet());
        for (ResourceMethod method : ResourceMethod.all()) {
            unused.remove(method.name());
            if (!ERROR_ONLY_METHODS.containsKey(method.name())) {
                requireDescriptions(descriptions, method)
                        .forEach(description -> result.add(new DescribedMethod(method, description)));
            }
        }
        if (!unused.isEmpty()) {
            throw new AssertionError("descriptions of methods that no resource of RepriseApplication has: " + unused);
        }
        return result;
    }

    private static Map<String, List<Description>> descriptions() {
        return Stream.of(
                        ManagementOperations.all(),
                        DefinitionOperations.all(),
                        SempToolOperations.all(),
                        ActionOperations.all(),
                        RestorePointOperations.all(),
                        RecoveryOperations.all(),
                        MessagingOperations.all(),
                        ReceivingOperations.all())
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(Description::method));
    }

    private static List<Description> requireDescriptions(
            Map<String, List<Description>> descriptions, ResourceMethod method) {
        List<Description> description = descriptions.get(method.name());
        if (description == null) {
            throw new AssertionError(
                    method.verb() + " " + method.path() + " has no description: add Description.of(\""
                            + method.name()
                            + "\", …) to ManagementOperations, ActionOperations, MessagingOperations or ReceivingOperations, with the schema of"
                            + " what it takes and answers (ManagedObjects has those of objects); then mvn package -Dreprise.docs=write");
        }
        return description;
    }

    List<PathVariant> variants() {
        return PathVariant.of(method.path(), description.words()).stream()
                .filter(variant -> !description.excludes(variant.choices().values()))
                .toList();
    }

    List<String> roles() {
        return description.roles().isEmpty() ? method.roles() : description.roles();
    }
}
