package io.reprise.broker.it.portable;

import io.reprise.broker.it.fixture.SpringLibraries;
import io.reprise.broker.it.portable.app.ConfiguredBean;
import io.reprise.broker.it.portable.app.ConfiguredServlet;
import io.reprise.broker.it.portable.app.DeadLetterBean;
import io.reprise.broker.it.portable.app.ExpiryBean;
import io.reprise.broker.it.portable.app.FailingSubscriberBean;
import io.reprise.broker.it.portable.app.GreetingBean;
import io.reprise.broker.it.portable.app.GreetingServlet;
import io.reprise.broker.it.portable.app.GroupBean;
import io.reprise.broker.it.portable.app.InvoiceBean;
import io.reprise.broker.it.portable.app.InvoiceServlet;
import io.reprise.broker.it.portable.app.KeysServlet;
import io.reprise.broker.it.portable.app.LargeBean;
import io.reprise.broker.it.portable.app.LargeServlet;
import io.reprise.broker.it.portable.app.NewsBean;
import io.reprise.broker.it.portable.app.OwnFactoryServlet;
import io.reprise.broker.it.portable.app.ParcelBean;
import io.reprise.broker.it.portable.app.PatientBean;
import io.reprise.broker.it.portable.app.PatternStream;
import io.reprise.broker.it.portable.app.PollServlet;
import io.reprise.broker.it.portable.app.Received;
import io.reprise.broker.it.portable.app.ReplyBean;
import io.reprise.broker.it.portable.app.RequestServlet;
import io.reprise.broker.it.portable.app.RetryBean;
import io.reprise.broker.it.portable.app.ScenarioServlet;
import io.reprise.broker.it.portable.app.SpringServlet;
import io.reprise.broker.it.portable.app.StartupSender;
import io.reprise.broker.it.portable.app.StartupServlet;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Builds the archives of the portable applications. */
public final class Archives {
    /** The entry that docs/migrating.md prescribes for a factory definition that names the adapter. */
    static final StringAsset ADAPTER_MANIFEST = new StringAsset("Dependencies: deployment.broker-ear.ear.adapter\n");

    /** The entry of earlier releases, which also exposes the adapter's libraries. */
    static final StringAsset WHOLE_ADAPTER_MANIFEST =
            new StringAsset("Dependencies: deployment.broker-ear.ear.broker-rar.rar\n");

    private Archives() {}

    public static WebArchive annotations() {
        return war(
                "annotations",
                GreetingServlet.class,
                GreetingBean.class,
                NewsBean.class,
                RequestServlet.class,
                ReplyBean.class);
    }

    static WebArchive large() {
        return war("large", LargeServlet.class, LargeBean.class, PatternStream.class);
    }

    static WebArchive descriptors() {
        return war("descriptors", InvoiceServlet.class, InvoiceBean.class)
                .addAsWebInfResource("portable/invoices-jms.xml", "invoices-jms.xml")
                .addAsWebInfResource("portable/invoices-ds.xml", "invoices-ds.xml");
    }

    static WebArchive configured() {
        return war(
                        "configured",
                        ConfiguredServlet.class,
                        ConfiguredBean.class,
                        RetryBean.class,
                        FailingSubscriberBean.class,
                        PatientBean.class,
                        DeadLetterBean.class,
                        ExpiryBean.class)
                .addAsWebInfResource("portable/configured-jms.xml", "configured-jms.xml");
    }

    static WebArchive startup() {
        return war("startup", StartupServlet.class, StartupSender.class);
    }

    static WebArchive keys() {
        return war("keys", KeysServlet.class, GroupBean.class, PollServlet.class);
    }

    static WebArchive spring() {
        return war("spring", SpringServlet.class).addAsLibraries(SpringLibraries.files());
    }

    public static WebArchive ownFactory() {
        return war("factory", OwnFactoryServlet.class, ParcelBean.class);
    }

    public static WebArchive plainFactories() {
        return war("plain", PlainFactoryServlet.class);
    }

    static WebArchive ownFactoryOnReprise() {
        return war("redirected", RepriseFactoryServlet.class, ParcelBean.class).setManifest(WHOLE_ADAPTER_MANIFEST);
    }

    static WebArchive war(String name, Class<?>... classes) {
        return ShrinkWrap.create(WebArchive.class, name + ".war")
                .addClasses(ScenarioServlet.class, Received.class)
                .addClasses(classes)
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }
}
