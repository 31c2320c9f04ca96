package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a `<disk>` element of a libvirt domain XML.
record DomainDisk(Element element) {
    /// Returns the path, or `POOL/VOLUME`, in an element's `<source>`. Empty if it has no source, or a network source.
    static String path(Element parent) {
        return parent.child("source")
                .flatMap(source ->
                        source.attribute("file")
                                .or(() -> source.attribute("dev"))
                                .or(() -> source.attribute("dir"))
                                .or(() ->
                                        source.attribute("pool")
                                                .map(it ->
                                                        it + "/" + source.attribute("volume", ""))))
                .orElse("");
    }

    /// Like [#path], but returns `PROTOCOL:NAME` for a network source.
    private static String image(Element parent) {
        return parent.child("source")
                .flatMap(source ->
                        source.attribute("protocol")
                                .map(it -> it + ":" + source.attribute("name", "")))
                .orElseGet(() -> path(parent));
    }

    /// Returns the disks of a definition; none for `xl`.
    static Stream<DomainDisk> in(Definition domain) {
        return DomainComparison.isDomainXml(domain)
                ? DomainXml.below(new XmlText(domain.text()).root(), "devices", "disk")
                        .map(DomainDisk::new)
                : Stream.empty();
    }

    /// Returns the destination of its block job.
    Optional<String> mirror() {
        return element.child("mirror").map(DomainDisk::image).filter(it -> !it.isEmpty());
    }

    /// Returns whether the guest's writes stay in this image, and no other guest is meant to write there.
    boolean isExclusive() {
        return isWritable()
                && !isTransient()
                && element.child("shareable").isEmpty()
                && !image().isEmpty();
    }

    String target() {
        return element.child("target").flatMap(it -> it.attribute("dev")).orElse("");
    }

    String image() {
        return image(element);
    }

    String format() {
        return element.child("driver").flatMap(it -> it.attribute("type")).orElse("raw");
    }

    boolean isWritable() {
        return element.child("readonly").isEmpty()
                && !element.attribute("device", "").equals("cdrom");
    }

    boolean isOptional() {
        return element.children("source")
                .anyMatch(it -> it.attribute("startupPolicy", "").equals("optional"));
    }

    /// Returns whether the guest writes to an overlay that libvirt discards.
    boolean isTransient() {
        return element.child("transient").isPresent();
    }

    /// Returns the backing chain, from the top down.
    List<Element> backingStores() {
        var chain = new ArrayList<Element>();
        for (var next = element.child("backingStore");
                next.isPresent();
                next = next.get().child("backingStore"))
            if (next.get().child("source").isPresent()) chain.add(next.get());
        return chain;
    }

    /// Returns the backing images that the XML lists. If it lists none, libvirt reads them from the images.
    List<String> backingImages() {
        return backingStores().stream().map(DomainDisk::image).toList();
    }

    /// Returns three descriptions of the image, in increasing detail. A message about two disks uses the first description that
    /// distinguishes them.
    List<String> labels() {
        return List.of(
                image(),
                "%s (%s)".formatted(image(), format()),
                "%s (backed by %s)"
                        .formatted(
                                image(),
                                backingImages().isEmpty()
                                        ? "nothing"
                                        : String.join(", ", backingImages())));
    }
}
