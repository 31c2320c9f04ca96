package io.systole.http.api;

import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.secret.CibMasking;
import io.systole.http.api.ApiResponse.Done;
import io.systole.http.api.ApiResponse.Text;
import io.systole.http.api.Route.Access;
import io.systole.http.api.Route.Content;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.Limits;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The API routes that read the present CIB as XML, and replace its configuration.
///
/// A client may send back a configuration in which secrets are masked. Their values are then restored from the present CIB
/// or from a past one.
///
/// @param questions runs the expensive work
/// @param past finds a past CIB by the number of its configuration
record ConfigurationRoutes(
        Cluster cluster,
        ClusterFeed feed,
        QueryExecutor questions,
        Function<String, Optional<Element>> past) {
    private static final String XML = "application/xml";
    private static final String TAG = "ETag";

    List<Route> routes() {
        return List.of(
                Route.getText(
                                "/v1/configuration",
                                XML,
                                "The configuration, as Pacemaker has it",
                                this::configuration)
                        .with(Route.SECRETS),
                new Route(
                        Verb.PUT,
                        "/v1/configuration",
                        Access.OPERATORS,
                        "Replace the configuration, if it is still the one of If-Match",
                        List.of(Route.REASON),
                        new Content.Text(XML),
                        new Content.Nothing(),
                        this::replace),
                Route.getText(
                                "/v1/document",
                                XML,
                                "Configuration and status, as Pacemaker has them",
                                this::document)
                        .with(Route.SECRETS));
    }

    private ApiResponse document(ApiRequest call) throws InterruptedException {
        var now = feed.present();
        Element shown =
                switch (call.disclosure()) {
                    case SHOWN -> now.document();
                    case MASKED -> questions.work(() -> CibMasking.of(now.document(), now.now()));
                };
        return new Text(
                XML,
                CibWriter.write(shown),
                Map.of(
                        TAG,
                        quoted(CibVersion.of(now.document()).toString()),
                        "Systole-Time",
                        now.now().toString()));
    }

    private ApiResponse configuration(ApiRequest call) {
        Element document = cluster.document();
        return new Text(
                XML,
                PastConfigurationRoutes.xml(document, document, call.disclosure()),
                Map.of(TAG, tag(document)));
    }

    /// Returns the ETag: the CIB's version, without the part that changes with the status.
    static String tag(Element document) {
        CibVersion version = CibVersion.of(document);
        return quoted(version.adminEpoch() + "." + version.epoch());
    }

    private static String quoted(String tag) {
        return '"' + tag + '"';
    }

    /// Replaces the configuration with optimistic locking: `If-Match` must be the ETag of the present configuration.
    private ApiResponse replace(ApiRequest call) {
        Element basis = cluster.document();
        String expected =
                call.header("If-Match")
                        .orElseThrow(() ->
                                Refusal.of(
                                        428,
                                        "If-Match is missing",
                                        "Another change might get lost.",
                                        "Send the ETag of the configuration that was changed as If-Match."));
        if (!expected.equals(tag(basis))) throw outdated();
        Element given = unmasked(withConfiguration(call.body(), basis), basis);
        Element changed =
                call.reason()
                        .map(reason -> CibValues.withOption(given, CibValues.REASON, reason))
                        .orElse(given);
        return switch (cluster.change(basis, changed, call.user().name())) {
            case ClusterReply.Outdated _ -> throw outdated();
            case ClusterReply.Refused(var reason) ->
                    throw Refusal.of(409, "Refused", "The cluster refused it: " + reason);
            case ClusterReply.Accepted _ -> {
                RequestSubmitter.log(call, "PUT /v1/configuration");
                yield new Done();
            }
        };
    }

    private Element unmasked(Element given, Element basis) {
        return switch (CibMasking.unmasked(given, basis, past)) {
            case CibMasking.Unmasked.Whole(var document) -> document;
            case CibMasking.Unmasked.Unknown(var ids) ->
                    throw Refusal.of(
                            422,
                            "The configuration can't be used",
                            "A secret is masked in %s, and it is not known which value the mask stands for."
                                    .formatted(String.join(", ", ids)),
                            "Write the true value there, or read the configuration with showSecrets=true.");
        };
    }

    static Refusal outdated() {
        return Refusal.of(
                412,
                "Outdated",
                "The configuration has changed meanwhile.",
                "Read it again, and repeat the change.");
    }

    /// Returns `basis` with its configuration replaced by `xml`, or throws a [Refusal] if that adds an error.
    private static Element withConfiguration(String xml, Element basis) {
        Element configuration =
                XmlTreeReader.parse(
                                new StringReader(xml),
                                "configuration",
                                Limits.ofRequests(Runtime.getRuntime().maxMemory()))
                        .orElseThrow(problem -> malformed(List.of(problem)));
        if (!configuration.is("configuration"))
            throw Refusal.malformed("The root must be the element 'configuration'.");
        Element changed =
                basis.replacing(basis.child("configuration").orElseThrow(), configuration);
        // Errors that existed before are no reason to refuse a change.
        var known = errors(basis).stream().map(Problem::what).toList();
        var errors = errors(changed).stream().filter(it -> !known.contains(it.what())).toList();
        if (!errors.isEmpty()) throw malformed(errors);
        return changed;
    }

    private static List<Problem> errors(Element document) {
        return CibValidator.validate(document, "configuration").stream()
                .filter(Problem::isError)
                .toList();
    }

    private static Refusal malformed(List<Problem> problems) {
        return Refusal.of(
                422,
                "The configuration can't be used",
                problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    }
}
