/// What the judges hold a cluster to, what they may excuse, and how often they have done either.
package io.systole.random.promise;
