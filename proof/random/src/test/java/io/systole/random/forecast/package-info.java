/// Asks what will happen, does it in a simulated cluster, and compares.
package io.systole.random.forecast;
