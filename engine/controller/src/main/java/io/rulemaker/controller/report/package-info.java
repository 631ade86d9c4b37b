/**
 * Plain records with the results of analyses. Members handle them only as an opaque {@link
 * io.rulemaker.controller.port.AnalysisResult}.
 */
package io.rulemaker.controller.report;
