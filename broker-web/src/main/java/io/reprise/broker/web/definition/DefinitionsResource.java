package io.reprise.broker.web.definition;

import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.condition.Conditional;
import io.reprise.broker.web.condition.Preconditions;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.security.AnyVpn;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.ReservedChanges;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempCall;
import io.reprise.broker.web.semp.SempResponses;
import io.reprise.broker.web.undertow.ChargedBody;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Exports and imports the configuration of one VPN or of all as a single document; see docs/definitions.md. GET returns
 * the document in the form that PUT accepts. An import is planned as a whole, and applied only if no part of it has a
 * problem.
 */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class DefinitionsResource extends EngineResource {
    private static final String ALL_VPNS_PATH = "config/definitions";
    private static final String VPN_PATH = "config/msgVpns/{vpn}/definitions";

    @GET
    @Path(ALL_VPNS_PATH)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    @AnyVpn
    public Response read(@Context UriInfo uri, @Context Request request, @Context HttpHeaders headers) {
        BrokerSpi broker = broker();
        return exportResponse(
                new SempCall(request.getMethod(), uri),
                conditions(headers),
                () -> broker.definitions().export(RequestRoles.monitoredVpns(broker)));
    }

    @GET
    @Path(VPN_PATH)
    @Conditional
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response readVpn(
            @PathParam("vpn") String vpn,
            @Context UriInfo uri,
            @Context Request request,
            @Context HttpHeaders headers) {
        return exportResponse(
                new SempCall(request.getMethod(), uri),
                conditions(headers),
                () -> broker().definitions().export(List.of(vpn)));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/deletionPlan")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response deletionPlan(@PathParam("vpn") String vpn, @Context UriInfo uri, @Context Request request) {
        SempCall call = new SempCall(request.getMethod(), uri);
        call.requireNoParameters();
        List<DataLoss> losses = broker().definitions().lossesOfDeletion(vpn);
        return SempResponses.done(
                call,
                Map.of("losses", losses.stream().map(DefinitionsText::loss).toList()));
    }

    private static Preconditions conditions(HttpHeaders headers) {
        return new Preconditions(headers, "the definitions document");
    }

    private static Response exportResponse(SempCall call, Preconditions conditions, Supplier<Definitions> definitions) {
        call.requireNoParameters();
        byte[] document = DefinitionsText.document(definitions.get());
        EntityTag version = DefinitionsText.tag(document);
        Response unchanged = conditions.notModifiedResponse(version);
        Response.ResponseBuilder response =
                unchanged == null ? Response.ok(document).tag(version) : Response.fromResponse(unchanged);
        return response.header(HttpHeaders.CACHE_CONTROL, "no-store").build();
    }

    @PUT
    @Path(ALL_VPNS_PATH)
    @Conditional
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    @AnyVpn
    public Response replace(
            @Context UriInfo uri, @Context Request request, @Context HttpHeaders headers, InputStream json) {
        return importDefinitions(
                new SempCall(request.getMethod(), uri),
                conditions(headers),
                json,
                document -> {},
                RequestRoles::monitoredVpns);
    }

    /** Imports a document that contains exactly this VPN. The VPN is created if it does not exist. */
    @PUT
    @Path(VPN_PATH)
    @Conditional
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response replaceVpn(
            @PathParam("vpn") String vpn,
            @Context UriInfo uri,
            @Context Request request,
            @Context HttpHeaders headers,
            InputStream json) {
        return importDefinitions(
                new SempCall(request.getMethod(), uri),
                conditions(headers),
                json,
                document -> requireOnly(vpn, document),
                broker -> List.of(vpn));
    }

    private static void requireOnly(String vpn, DefinitionsDocument document) {
        List<String> vpnNames = document.readable().vpns().stream()
                .map(each -> "'" + each.name() + "'")
                .toList();
        if (document.problems().isEmpty() && !vpnNames.equals(List.of("'" + vpn + "'"))) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "VPNs of the document",
                    vpnNames,
                    "'" + vpn + "' alone, as in the path");
        }
    }

    /**
     * Checks the preconditions and returns the current definitions of those VPNs that exist. The import requires them
     * to be unchanged. Returns empty if the request has no preconditions.
     */
    private static Optional<Definitions> expectedDefinitions(
            Preconditions conditions, BrokerSpi broker, List<String> vpns) {
        if (!conditions.isPresent()) {
            return Optional.empty();
        }
        List<String> existingVpns = broker.vpnNames();
        Definitions current = broker.definitions()
                .export(vpns.stream().filter(existingVpns::contains).toList());
        if (current.vpns().isEmpty()) {
            conditions.requireMissing();
        } else {
            conditions.require(DefinitionsText.tag(DefinitionsText.document(current)));
        }
        return Optional.of(current);
    }

    private static DefinitionsDocument readDocument(InputStream json, BrokerSpi broker) {
        try (ChargedBody body = new ChargedBody(json, MemoryBudget.of(broker))) {
            byte[] bytes = JsonFields.readBytes(body, Definitions.MAX_BYTES);
            return DefinitionsReader.read(bytes, JsonFields.BODY, body::charge);
        }
    }

    /** The import expects {@code current}, so that it follows the plan that was checked. */
    private ImportPlan importIntoOwnVpns(DefinitionsDocument document, ImportQuery query, Definitions current) {
        for (VpnDefinition vpn : document.readable().vpns()) {
            if (!RequestRoles.inVpn(vpn.name(), Roles.ADMIN)) {
                throw new BrokerException(
                        ErrorCode.ACCESS_DENIED,
                        "The document names the VPN '" + vpn.name() + "', which the user does not administer");
            }
        }
        ImportOptions options = query.options(Optional.of(current));
        ImportOptions dryRun = new ImportOptions(
                true,
                options.prune(),
                options.pruneMessages(),
                options.onConflict(),
                options.expected(),
                options.lossLimit());
        ImportPlan plan = broker().definitions().importDocument(document, dryRun);
        ReservedChanges.check(plan, current, document.readable());
        return query.dryRun() || !plan.problems().isEmpty()
                ? plan
                : broker().definitions().importDocument(document, options);
    }

    /** {@code vpns} returns the VPNs whose definitions the document replaces. */
    private Response importDefinitions(
            SempCall call,
            Preconditions conditions,
            InputStream json,
            Consumer<DefinitionsDocument> check,
            Function<BrokerSpi, List<String>> vpns) {
        BrokerSpi broker = broker();
        Problems problems = new Problems();
        ImportQuery query = ImportQuery.read(call.parameters(), problems);
        DefinitionsDocument document = readDocument(json, broker);
        problems.check(() -> check.accept(document));
        problems.throwIfAny();
        Optional<Definitions> expected = expectedDefinitions(conditions, broker, vpns.apply(broker));
        ImportPlan plan = RequestRoles.onServer(Roles.ADMIN)
                ? broker.definitions().importDocument(document, query.options(expected))
                : importIntoOwnVpns(
                        document,
                        query,
                        expected.orElseGet(() -> broker.definitions().export(RequestRoles.monitoredVpns(broker))));
        if (!query.dryRun()) {
            plan.problems().forEach(problem -> problems.add(problem.code(), problem.text()));
            problems.throwIfAny();
        }
        Map<PlannedChange, BoundConsumers> consumers =
                plan.applied() ? Map.of() : BoundConsumers.of(plan.changes(), broker);
        return SempResponses.done(call, DefinitionsText.plan(plan, consumers), plan.warnings());
    }
}
