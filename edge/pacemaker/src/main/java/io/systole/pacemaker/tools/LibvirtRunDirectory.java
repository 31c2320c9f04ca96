package io.systole.pacemaker.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// The directory in which a driver of libvirt has a file for each domain that runs. It shows without a process whether libvirt must be
/// asked, and asking would start a libvirt that is activated by its socket.
public record LibvirtRunDirectory(Path path) {
    /// @param root of the file system
    public static LibvirtRunDirectory of(Path root, String uri) {
        String driver = uri.replaceFirst("[+:].*", "");
        return new LibvirtRunDirectory(
                root.resolve("run/libvirt").resolve(driver.equals("xen") ? "libxl" : driver));
    }

    /// libvirt rewrites it whenever the domain's state or devices change.
    public Path statusFile(String domain) {
        return path.resolve(domain + ".xml");
    }

    /// True if that can't be found out.
    public boolean mayHaveGuests() {
        try (var files = Files.newDirectoryStream(path, "*.xml")) {
            return files.iterator().hasNext();
        } catch (NoSuchFileException neverStarted) {
            return false;
        } catch (IOException unreadable) {
            return true;
        }
    }
}
