package io.systole.model;

/// A command-line tool that changes a cluster's configuration.
public enum Tool {
    PCS,
    CRMSH,
    /// `crm_resource`, `crm_attribute` and `cibadmin`, which every cluster has.
    PACEMAKER
}
