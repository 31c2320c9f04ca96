package io.systole.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Computes the digest of the parameters that an operation ran with (`op-digest`), which reveals later parameter changes.
///
/// The digest must equal the one that Pacemaker records, so the hashed text is fixed: a space, an XML element `parameters`
/// with its attributes sorted by name, and a line feed. The digest is the MD5 of that text, in lower-case hex.
public final class ParameterDigest {
    private static final String META_PREFIX = "CRM_meta_";

    /// The timeout in milliseconds. It is not a parameter of the agent, but counts for recurring operations.
    public static final String TIMEOUT = "CRM_meta_timeout";

    private static final Set<String> NOT_PARAMETERS =
            Set.of(
                    "id",
                    "crm_feature_set",
                    "op-digest",
                    "on_node",
                    "on_node_uuid",
                    "pcmk_external_ip");

    private ParameterDigest() {}

    /// Returns the attributes that the digest covers: the agent's parameters and, for a recurring operation, its timeout.
    public static NavigableMap<String, String> parametersAmong(
            Map<String, String> attributes, boolean recurring) {
        var parameters = new TreeMap<String, String>();
        attributes.forEach((name, value) -> {
            boolean counts = isParameter(name) || (recurring && name.equals(TIMEOUT));
            if (counts) parameters.put(name, value);
        });
        return parameters;
    }

    /// Whether an attribute of this name is a parameter of the agent.
    public static boolean isParameter(String name) {
        return !name.startsWith(META_PREFIX) && !NOT_PARAMETERS.contains(name);
    }

    /// The digests of the same parameters by the current and the old rule of XML escaping. Histories outlast an upgrade, so
    /// either may be recorded.
    ///
    /// @param old as Pacemaker calculates it until 2.1.7
    public record Either(String current, String old) {
        public boolean matches(String recorded) {
            return recorded.equals(current) || recorded.equals(old);
        }

        public String writtenBy(PacemakerVersion pacemaker) {
            return pacemaker.hashesOldEscapes() ? old : current;
        }
    }

    public static String of(NavigableMap<String, String> parameters) {
        return md5(text(parameters, XmlText::appendEscaped));
    }

    public static Either either(NavigableMap<String, String> parameters) {
        String text = text(parameters, XmlText::appendEscaped);
        String digest = md5(text);
        // The second digest is rarely needed. The two rules differ only in apostrophes, and in
        // characters that the current rule escapes, which leaves an ampersand in the text.
        boolean mayDiffer = text.indexOf('&') >= 0 || text.indexOf('\'') >= 0;
        return new Either(
                digest, mayDiffer ? md5(text(parameters, XmlText::appendOldEscaped)) : digest);
    }

    private static String text(
            NavigableMap<String, String> parameters, BiConsumer<StringBuilder, String> escape) {
        var text = new StringBuilder(" <parameters");
        parameters.forEach((name, value) -> {
            text.append(' ').append(name).append("=\"");
            escape.accept(text, value);
            text.append('"');
        });
        return text.append("/>\n").toString();
    }

    private static String md5(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has MD5", impossible);
        }
    }
}
