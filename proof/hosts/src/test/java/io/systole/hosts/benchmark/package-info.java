/// Time and memory on real hosts, for docs/development/evidence.md. Each class runs only when it is named by `-Dtest`.
@NullMarked
package io.systole.hosts.benchmark;

import org.jspecify.annotations.NullMarked;
