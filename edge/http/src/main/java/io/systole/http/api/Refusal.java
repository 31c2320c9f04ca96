package io.systole.http.api;

import java.util.Optional;

/// The exception by which any code rejects an API request. The server sends it as an HTTP error with a [Problem] body.
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// The problem type of a request that is refused only because of outages. The caller may repeat it with consent.
    static final String WOULD_INTERRUPT = "urn:systole:would-interrupt";

    private static final String BLANK = "about:blank";

    /// The body of an error response, as RFC 9457 defines it.
    ///
    /// @param type   for programs; `about:blank` if the status says it all
    /// @param detail what is wrong, as a sentence
    /// @param remedy what to do about it, as a sentence
    public record Problem(
            String type, String title, int status, String detail, Optional<String> remedy) {}

    private final transient Problem problem;

    private Refusal(Problem problem) {
        // A refusal is an expected answer, so it needs no cause and no stack trace.
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }

    /// Returns the refusal for a caller who is not signed in: any status other than 401 and 403 becomes 401. The detail and
    /// the remedy are kept.
    public Refusal withoutDetails() {
        boolean isDenial = problem.status() == 401 || problem.status() == 403;
        return isDenial
                ? this
                : new Refusal(
                        new Problem(
                                BLANK, "Not signed in", 401, problem.detail(), problem.remedy()));
    }

    public static Refusal notSignedIn() {
        return of(
                401,
                "Not signed in",
                "Nobody is signed in.",
                "Sign in with POST /v1/session, or call through the socket of the host.");
    }

    public static Refusal of(int status, String title, String detail) {
        return new Refusal(new Problem(BLANK, title, status, detail, Optional.empty()));
    }

    public static Refusal of(int status, String title, String detail, String remedy) {
        return new Refusal(new Problem(BLANK, title, status, detail, Optional.of(remedy)));
    }

    public static Refusal malformed(String detail) {
        return of(400, "Malformed request", detail);
    }

    /// Returns the refusal of a request that needs consent to the outages, which are given as sentences.
    static Refusal wouldInterrupt(String outages) {
        return needsConsent("It would interrupt what runs", outages);
    }

    static Refusal needsConsent(String title, String harm) {
        return new Refusal(
                new Problem(
                        WOULD_INTERRUPT,
                        title,
                        409,
                        harm,
                        Optional.of("To accept that, add acceptOutages=true.")));
    }
}
