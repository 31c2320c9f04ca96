package io.systole.control.cluster.secret;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.secret.ConfiguredValues;
import io.systole.cib.secret.Secrets;
import io.systole.cib.xml.CibReader;
import io.systole.scheduler.ReplacedDigests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Masks the passwords and other secrets in a CIB, and restores them in a masked CIB that a client sends back.
public final class CibMasking {
    /// `******` stands for the present value, `******(0.42)` for that of a past configuration.
    private static final Pattern MASK = Pattern.compile("\\*{6}(?:\\((\\d+\\.\\d+)\\))?");

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{32}");

    /// The result of restoring the secrets in a masked CIB.
    public sealed interface Unmasked {
        record Whole(Element document) implements Unmasked {}

        /// @param ids of the elements with a mask that stands for no known value
        record Unknown(List<String> ids) implements Unmasked {}
    }

    private CibMasking() {}

    /// Returns the masked CIB. The digests in the operation histories are adjusted: a digest that matched the true parameters
    /// matches the masked parameters. So the scheduler decides the same for both CIBs.
    public static Element of(Element document, Instant now) {
        return of(document, now, Secrets.of(document));
    }

    /// Like [#of(Element, Instant)], with the secrets of other CIBs of the cluster, too.
    public static Element of(Element document, Instant now, Secrets secrets) {
        Element masked =
                ConfiguredValues.changed(
                        document, (place, value) -> secrets.masked(place.name(), value));
        Map<String, String> digests =
                masked == document
                        ? Map.of()
                        : ReplacedDigests.between(
                                CibReader.fromTree(document), CibReader.fromTree(masked), now);
        return TreeEdit.existingChild(
                masked,
                child -> child.is("status"),
                status -> maskedStatus(status, digests, secrets));
    }

    /// Masks the secrets in the agents' messages and in attribute values of the status section, and replaces the digests.
    /// Digests occur in history entries (`op-digest` and the like), and in the `value` of node attributes such as
    /// `#digests-all`, which record a node's unfencing.
    ///
    /// @param digests maps each digest of true parameters to the digest of the masked ones
    private static Element maskedStatus(
            Element element, Map<String, String> digests, Secrets secrets) {
        Element result =
                element.withChildren(
                        element.children().stream()
                                .map(child -> maskedStatus(child, digests, secrets))
                                .toList());
        for (var attribute : element.attributes().entrySet()) {
            String name = attribute.getKey();
            String value = attribute.getValue();
            if (name.equals("exit-reason") && !value.isEmpty())
                result = result.with(name, secrets.maskedIn(value));
            else if (name.endsWith("-digest") || name.equals("value"))
                result =
                        result.with(
                                name,
                                DIGEST.matcher(Secrets.withMaskedParts(value, Secrets.MASK))
                                        .replaceAll(old ->
                                                digests.getOrDefault(old.group(), old.group())));
        }
        return result;
    }

    /// Returns the masked `configuration` element of a CIB, which may be a past one.
    ///
    /// @param number the version of that configuration. It is appended to the mask of each secret that has changed since
    public static Element configuration(Element document, String number, Element present) {
        var secrets = Secrets.of(document, present);
        var presentValues = ConfiguredValues.of(present);
        String formerMask = "%s(%s)".formatted(Secrets.MASK, number);
        return ConfiguredValues.changed(
                        document,
                        (place, value) ->
                                secrets.masked(
                                        place.name(),
                                        value,
                                        value.equals(presentValues.get(place))
                                                ? Secrets.MASK
                                                : formerMask))
                .child("configuration")
                .orElseThrow();
    }

    /// Puts the true values in place of the masks.
    ///
    /// @param past finds a CIB by the number of its configuration
    public static Unmasked unmasked(
            Element given, Element present, Function<String, Optional<Element>> past) {
        var presentValues = ConfiguredValues.of(present);
        // The values of each past configuration that a mask names, looked up on first use.
        var former = new HashMap<String, Map<ConfiguredValues.Place, String>>();
        var unknown = new ArrayList<String>();
        Element whole =
                ConfiguredValues.changed(
                        given,
                        (place, value) -> {
                            Matcher mask = MASK.matcher(value);
                            if (!mask.find() || isDecoration(value)) return value;
                            var source =
                                    mask.group(1) == null
                                            ? presentValues
                                            : former.computeIfAbsent(
                                                    mask.group(1),
                                                    number ->
                                                            past.apply(number)
                                                                    .map(ConfiguredValues::of)
                                                                    .orElse(Map.of()));
                            String original = source.get(place);
                            if (original != null && isMaskedFormOf(value, original, mask.group()))
                                return original;
                            unknown.add(place.id());
                            return value;
                        });
        return unknown.isEmpty()
                ? new Unmasked.Whole(whole)
                : new Unmasked.Unknown(List.copyOf(unknown));
    }

    /// Whether the value is the mask alone, or the original with its secret parts masked and the rest unchanged.
    private static boolean isMaskedFormOf(String value, String original, String mask) {
        return value.equals(mask) || value.equals(Secrets.withMaskedParts(original, mask));
    }

    /// Whether the asterisks are ordinary text, as in a description: they are not the whole value, and no part of the value
    /// has the form of a secret.
    private static boolean isDecoration(String value) {
        return !MASK.matcher(value).matches() && Secrets.withMaskedParts(value, "").equals(value);
    }
}
