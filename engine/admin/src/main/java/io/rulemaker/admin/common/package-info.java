/** The exception of the admin API, and helpers that read CIBs. */
package io.rulemaker.admin.common;
