/// `systole add`, `edit` and `remove`: put VMs under the cluster's control, change their definitions on all hosts, and release
/// them.
@NullMarked
package io.systole.cli.vm;

import org.jspecify.annotations.NullMarked;
