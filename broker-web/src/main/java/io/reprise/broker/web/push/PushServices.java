package io.reprise.broker.web.push;

import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.web.settings.AllowedTargets;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** The dependencies that all delivery points share. The executor runs all work that may block. */
record PushServices(
        HttpPoster poster,
        HostResolver resolver,
        SecretSource secrets,
        AllowedTargets allowedTargets,
        Executor executor,
        InstantSource clock,
        PushCountersRegistry counterRegistry,
        Alarms alarms) {}
