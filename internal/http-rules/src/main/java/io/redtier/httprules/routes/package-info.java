/** Matches requests against the routes of a gateway, to find the policies that apply. */
package io.redtier.httprules.routes;
