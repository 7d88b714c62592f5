//! The replies of `/dev/zfs` to POOL_STATS and OBJSET_STATS: a packed list, and all values that are
//! calculated from it.

#![no_main]

use gjallarhorn_role_zfs::Identity;
use gjallarhorn_zfs::parse::conditions::{Surroundings, evaluate};
use gjallarhorn_zfs::parse::reply::Reply;
use gjallarhorn_zfs::parse::{config, dataset, properties, redundancy, repair};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let packed = Reply::from_recording(bytes).map_or_else(|_| bytes.to_vec(), |reply| reply.packed);
    let _ = properties::newest_bookmark(&packed);
    if let Ok(found) = properties::properties(&packed) {
        let name = "tank/data";
        let _ = (
            found.mount_point_of(name),
            dataset::volume(name, &found),
            dataset::is_layer(name, &found),
        );
    }
    let Ok(pool) = config::reply(&packed) else {
        return;
    };
    let _ = evaluate(&pool, Surroundings::default());
    let _ = properties::writable(&pool, &packed);
    let _ = repair::order(&pool);
    pool.vdevs().for_each(|vdev| drop(Identity::of_vdev(vdev)));
    if let Some(found) = redundancy::of_pool(&pool) {
        assert!(
            found.remaining <= found.designed,
            "the remaining redundancy is at most the designed one"
        );
    }
});
