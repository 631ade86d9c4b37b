/**
 * Plain records with the results of analyses. Members replicate them and pass them to clients
 * without depending on the code that computes them.
 */
package io.rulemaker.controller.report;
