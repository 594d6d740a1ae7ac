package io.reprise.broker.ra.jms;

import io.reprise.broker.model.build.BuildInfo;
import jakarta.jms.ConnectionMetaData;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/** The provider and API versions that a connection reports [JMS 3.1 §6.1.6]. */
public final class RepriseMetaData implements ConnectionMetaData {
    public static final RepriseMetaData INSTANCE = new RepriseMetaData();

    private RepriseMetaData() {}

    @Override
    public String getJMSVersion() {
        return "3.1";
    }

    @Override
    public int getJMSMajorVersion() {
        return 3;
    }

    @Override
    public int getJMSMinorVersion() {
        return 1;
    }

    @Override
    public String getJMSProviderName() {
        return "Reprise";
    }

    @Override
    public String getProviderVersion() {
        return BuildInfo.current().version();
    }

    @Override
    public int getProviderMajorVersion() {
        return BuildInfo.current().majorVersion();
    }

    @Override
    public int getProviderMinorVersion() {
        return BuildInfo.current().minorVersion();
    }

    @Override
    public Enumeration<String> getJMSXPropertyNames() {
        return Collections.enumeration(List.of("JMSXGroupID", "JMSXGroupSeq", "JMSXDeliveryCount"));
    }
}
