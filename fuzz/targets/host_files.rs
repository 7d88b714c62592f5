//! Files of a host with its names, mounts, memory, load and the settings for swap.

#![no_main]

use gjallarhorn_host::{ini, mounts};
use gjallarhorn_role_node::host::parse as host;
use gjallarhorn_role_node::parse::{
    auxv, cgroups, fstab, kubelet, machine_id, names, rpi_swap, shell, stat, unit, zram,
};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = (
        mounts::parse(bytes),
        host::local(&mounts::entries(bytes)),
        fstab::is_writable(bytes, "/"),
    );
    let _ = (
        fstab::swap_entries(bytes),
        auxv::auxv(bytes),
        mounts::is_mount_point(bytes, "/sys/fs/cgroup"),
    );
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let _ = (
        host::memory(text),
        host::spare_arc(text),
        host::cpus(text),
        host::cpu_ticks(text),
        host::disk_counts(text),
        host::decimal(text, 1),
    );
    let settings = ini::Ini::parse(text);
    let _ = (
        rpi_swap::mechanism(&settings),
        zram::devices(&settings, zram::memory(text), None),
    );
    let _ = (
        kubelet::hostname_override(text),
        stat::boot_time(text),
        shell::variable(text, "ENABLED"),
    );
    let _ = (
        cgroups::memory_of_controllers(text),
        cgroups::memory_of_table(text),
        names::problem(text),
    );
    let _ = (
        unit::of_path(text),
        unit::to_path(text),
        kubelet::joined_name(text),
    );
    if let Ok(hash) = machine_id::short_hash(text) {
        assert!(
            text.starts_with("hash ") || !text.contains(&hash),
            "the hash must not contain the id"
        );
    }
});
