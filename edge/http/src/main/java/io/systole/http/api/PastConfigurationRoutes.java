package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.secret.CibMasking;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.control.past.history.ConfigurationHistory.Change;
import io.systole.control.past.history.PastCibs;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RestoreConfiguration;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.api.ApiResponse.Text;
import io.systole.http.feed.ClusterFeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The API routes that list past configurations, return one as XML, and roll back to it.
///
/// @param questions runs the queries, and caches their results
record PastConfigurationRoutes(
        ClusterFeed feed, PastCibs past, QueryExecutor questions, RequestSubmitter changes) {
    private static final String PATH = "/v1/configurations";
    private static final String XML = "application/xml";
    private static final String ACCEPT = "acceptOutages";

    /// @param configurations the oldest first
    public record Configurations(List<Change> configurations) {}

    List<Route> routes() {
        return List.of(
                Route.get(
                                PATH,
                                Configurations.class,
                                "How the configuration has changed, and who changed it",
                                this::configurations)
                        .with("from", Route.SECRETS),
                Route.getText(
                                PATH + "/{number}",
                                XML,
                                "A past configuration, as Pacemaker had it",
                                this::configuration)
                        .with(Route.SECRETS),
                Route.change(
                                Route.Verb.POST,
                                PATH + "/{number}/rollback",
                                "Go back to it. Drains and what else is under way stay as they are",
                                this::rollBack)
                        .with(ACCEPT));
    }

    /// Restores a past configuration. With the ETag of its preview as `If-Match`, a client avoids undoing a later change
    /// that it has not seen.
    private ApiResponse rollBack(ApiRequest call) throws InterruptedException {
        String number = call.pathParameter("number");
        Element present = feed.present().document();
        if (call.header("If-Match")
                .filter(it -> !it.equals(ConfigurationRoutes.tag(present)))
                .isPresent()) throw ConfigurationRoutes.outdated();
        Request request = questions.forChange(() -> restoring(number, present));
        changes.submit(call, request, RequestSubmitter.Outages.accepted(call.isSet(ACCEPT)));
        return new ApiResponse.Accepted(PATH);
    }

    /// Creates the request that restores the configuration with this number.
    Request restoring(String number, Element present) {
        return new RestoreConfiguration(number, requireDocument(number), present);
    }

    private Element requireDocument(String number) {
        return document(number)
                .orElseThrow(() ->
                        Refusal.of(
                                404,
                                "Unknown configuration",
                                "There is no configuration '%s'.".formatted(number),
                                PATH + " lists them."));
    }

    private Data<Configurations> configurations(ApiRequest call) throws InterruptedException {
        Optional<Instant> from = HistoryRoutes.time(call, "from");
        Disclosure disclosure = call.disclosure();
        return questions.cached(
                feed.latest().document(),
                "configurations " + from + disclosure,
                () -> new Configurations(read(from, disclosure).changes()));
    }

    private ApiResponse configuration(ApiRequest call) throws InterruptedException {
        String number = call.pathParameter("number");
        Disclosure disclosure = call.disclosure();
        Element document = questions.work(() -> requireDocument(number));
        return new Text(XML, xml(document, feed.present().document(), disclosure), Map.of());
    }

    /// Returns the configuration section of a past CIB, or of the present one, as XML.
    static String xml(Element document, Element present, Disclosure disclosure) {
        CibVersion version = CibVersion.of(document);
        return CibWriter.write(
                switch (disclosure) {
                    case SHOWN -> document.child("configuration").orElseThrow();
                    case MASKED ->
                            CibMasking.configuration(
                                    document,
                                    version.adminEpoch() + "." + version.epoch(),
                                    present);
                });
    }

    /// Returns the past CIB with this configuration number, including its secrets.
    Optional<Element> document(String number) {
        // The masking applies only to the descriptions of the changes, which are not used here.
        ConfigurationHistory history = read(/* from= */ Optional.empty(), Disclosure.MASKED);
        return history.find(number).map(history::document);
    }

    private ConfigurationHistory read(Optional<Instant> from, Disclosure disclosure) {
        var now = feed.present();
        try {
            return ConfigurationHistory.of(
                    past,
                    from.orElse(PastCibs.BEGINNING),
                    now.now(),
                    Optional.of(now.document()),
                    disclosure);
        } catch (IOException broken) {
            throw new UncheckedIOException("The history can't be read", broken);
        }
    }
}
