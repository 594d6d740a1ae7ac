package io.reprise.broker.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.ra.jms.RepriseMetaData;
import org.junit.jupiter.api.Test;

class MetaDataTest {
    @Test
    void applicationsAndTheContainerSeeTheVersionOfTheBuild() {
        RepriseMetaData provider = RepriseMetaData.INSTANCE;

        assertThat(BuildInfo.current().version())
                .isEqualTo(provider.getProviderVersion())
                .startsWith(provider.getProviderMajorVersion() + "." + provider.getProviderMinorVersion() + ".")
                .isEqualTo(new RepriseManagedConnectionMetaData("").getEISProductVersion());
    }
}
