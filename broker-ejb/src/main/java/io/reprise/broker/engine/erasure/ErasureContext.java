package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.live.LiveEngine;
import io.reprise.broker.engine.maintenance.Scrubber;
import io.reprise.broker.engine.slot.SlotLeases;
import java.util.concurrent.Executor;

/** The parts of a VPN that an erasure works on, during one ownership epoch. */
public record ErasureContext(
        VpnCore core,
        LiveEngine live,
        SlotLeases slots,
        HistoryWriter history,
        Scrubber scrubber,
        Executor background) {}
