/// Authenticates the users of the API: accounts of this host in the group haclient, with the rights that the cluster's ACLs give
/// them.
@NullMarked
package io.systole.operator.signin;

import org.jspecify.annotations.NullMarked;
