package io.reprise.broker.model.endpoint;

/** The access level of clients other than the endpoint's owner. Each level includes the preceding ones. */
public enum Permission implements SempName {
    NO_ACCESS("no-access"),
    READ_ONLY("read-only"),
    CONSUME("consume"),
    MODIFY_TOPIC("modify-topic"),
    DELETE("delete");

    private final String sempName;

    Permission(String sempName) {
        this.sempName = sempName;
    }

    @Override
    public String sempName() {
        return sempName;
    }

    public boolean includes(Permission required) {
        return compareTo(required) >= 0;
    }
}
