package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A broker in a separate process that imports a document. It pauses to be killed after it has created a VPN, but before
 * it has imported that VPN's objects.
 */
final class ImportingProcess implements AutoCloseable {
    private static final String PAUSED_MARKER = "between";

    private final InteractiveProcess process;

    private ImportingProcess(InteractiveProcess process) {
        this.process = process;
    }

    /** Starts the process, and returns when it has created the given VPN and paused. */
    static ImportingProcess start(String url, String user, String password, Path document, String vpnName)
            throws IOException {
        InteractiveProcess process =
                ChildJvm.start(ImportingProcess.class, url, user, password, document.toString(), vpnName);
        String line = process.nextLine();
        if (!PAUSED_MARKER.equals(line)) {
            process.close();
            throw new IOException("The process said " + line);
        }
        return new ImportingProcess(process);
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.close();
    }

    /** The arguments are the database's URL, user and password, the document's path, and the VPN to pause at. */
    public static void main(String[] args) throws IOException {
        TestBroker broker = TestBroker.onDatabase(args[0], args[1], args[2]);
        Logger log = Logger.getLogger(VpnSupervisor.class.getName());
        log.addHandler(new PauseWhenActive(args[4]));
        byte[] text = Files.readAllBytes(Path.of(args[3]));
        broker.broker
                .definitions()
                .importDocument(DefinitionsReader.read(text, args[3]), ImportOptions.of(OnConflict.FAIL));
        System.out.println("imported all of it");
        System.out.flush();
    }

    /** Blocks forever the thread that logs that the VPN is active. */
    private static final class PauseWhenActive extends Handler {
        private final String vpn;

        PauseWhenActive(String vpn) {
            this.vpn = vpn;
        }

        @Override
        public void publish(@Nullable LogRecord logRecord) {
            Object[] parameters = logRecord == null ? null : logRecord.getParameters();
            if (logRecord != null
                    && parameters != null
                    && parameters.length > 0
                    && parameters[0].equals(vpn)
                    && logRecord.getMessage().contains("is active")) {
                System.out.println(PAUSED_MARKER);
                System.out.flush();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
