package io.reprise.broker.ra.server;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members of Artemis that a check cannot try out, because they write, or need an object that the server may not have yet. */
public final class ArtemisMembers {
    /** Each line has a class and its members. A method or constructor has the number of its parameters. */
    static final String USED = """
            api.core.ActiveMQBuffer readableBytes/0 readBytes/1 writeBytes/1
            api.core.ICoreMessage getType/0 getLargeBodyReader/0 getReadOnlyBodyBuffer/0
            api.core.Message toCore/0 getMessageID/0 getAddress/0 getUserID/0 getPriority/0 getTimestamp/0 getExpiration/0
            api.core.Message getPropertyNames/0 getObjectProperty/1 containsProperty/1 getPersistentSize/0
            api.core.Message isDurable/0 isLargeMessage/0
            api.core.Pair getA/0
            api.core.QueueConfiguration new/1 set/2 setAutoCreateAddress/1 setFilterString/1 getName/0 getAddress/0
            api.core.management.QueueControl getName/0 countMessages/1 removeMessages/1
            core.config.BridgeConfiguration getName/0 getQueueName/0
            core.config.Configuration isPersistIDCache/0 getIDCacheSize/0
            core.filter.Filter match/1 getFilterString/0
            core.message.LargeBodyReader open/0 readInto/1 close/0
            core.message.impl.CoreMessage new/2 setType/1 setDurable/1 setPriority/1 setTimestamp/1 setExpiration/1
            core.message.impl.CoreMessage putObjectProperty/2 setAddress/1 setRoutingType/1 setUserID/1 getBodyBuffer/0
            core.paging.PagingManager isDiskFull/0
            core.paging.PagingStore isPaging/0 isFull/0 getAddressFullMessagePolicy/0
            core.persistence.StorageManager generateID/0 createCoreLargeMessage/2 waitOnOperations/0 clearContext/0
            core.postoffice.DuplicateIDCache addToCache/3 deleteFromCache/1 getMap/0
            core.postoffice.PostOffice getAllBindings/0 getDuplicateIDCache/1 processRoute/3
            core.postoffice.QueueBinding getType/0 getUniqueName/0 getFilter/0 getQueue/0
            core.postoffice.impl.DivertBinding getDivert/0
            core.server.ActiveMQServer locateQueue/1 createQueue/1 destroyQueue/1 getPagingManager/0 getHAPolicy/0
            core.server.ActiveMQServer getStorageManager/0 getPostOffice/0 getConfiguration/0 getAddressSettingsRepository/0
            core.server.ActiveMQServer getManagementService/0 registerBrokerPlugin/1 unRegisterBrokerPlugin/1
            core.server.Divert getAddress/0 getForwardAddress/0 getFilter/0 getTransformer/0 isExclusive/0
            core.server.LargeServerMessage addBytes/1 releaseResources/2 deleteFile/0
            core.server.MessageReference getMessage/0 getMessageID/0 getScheduledDeliveryTime/0 setDeliveryCount/1
            core.server.cluster.ha.HAPolicy isBackup/0
            core.server.impl.AddressInfo getName/0 isPaused/0
            core.server.impl.QueueImpl getID/0 getName/0 getAddress/0 getFilter/0 getRoutingType/0 getPagingStore/0
            core.server.impl.QueueImpl isDurable/0 isTemporary/0 isPaused/0 isInternalQueue/0 setInternalQueue/1
            core.server.impl.QueueImpl getMessageCount/0 getConsumerCount/0 getDeliveringCount/0 getScheduledMessages/0
            core.server.impl.QueueImpl iterator/0 browserIterator/0 forceDelivery/0 flushExecutor/0
            core.server.impl.QueueImpl deleteReference/1 deleteMatchingReferences/1
            core.server.impl.RoutingContextImpl new/1 addQueue/2
            core.server.management.ManagementService getResource/1 getResources/1 registerInRegistry/2
            core.server.plugin.ActiveMQServerQueuePlugin afterCreateQueue/1
            core.settings.HierarchicalRepository getMatch/1
            core.settings.impl.AddressSettings getDeadLetterAddress/0 getExpiryAddress/0
            core.transaction.impl.TransactionImpl new/1 getState/0 commit/0 rollback/0
            jms.client.ActiveMQObjectMessage data
            utils.UUID new/2 asBytes/0
            utils.collections.LinkedListIterator close/0
            """;

    private ArtemisMembers() {}

    /** Throws an {@code IllegalStateException} that names what this Artemis server lacks. */
    public static void probe(ServerObject server) {
        ArtemisClasses classes =
                new ArtemisClasses(server.as(Object.class).getClass().getClassLoader());
        List<String> missing = new ArrayList<>();
        USED.lines().map(line -> line.split(" ", -1)).forEach(words -> {
            Set<String> present = membersOf(classes.load(words[0]));
            Stream.of(words)
                    .skip(1)
                    .filter(member -> !present.contains(member))
                    .forEach(member -> missing.add(words[0] + "." + member));
        });
        if (!missing.isEmpty()) {
            throw new IllegalStateException("Artemis lacks " + String.join(", ", missing));
        }
    }

    private static Set<String> membersOf(Class<?> type) {
        return Stream.of(
                        Stream.of(type.getMethods()).map(method -> method.getName() + "/" + method.getParameterCount()),
                        Stream.of(type.getConstructors()).map(constructor -> "new/" + constructor.getParameterCount()),
                        Stream.of(type.getDeclaredFields()).map(Field::getName))
                .flatMap(members -> members)
                .collect(Collectors.toSet());
    }
}
