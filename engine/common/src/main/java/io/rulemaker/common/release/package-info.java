/** The releases that a package keeps on a host. */
package io.rulemaker.common.release;
