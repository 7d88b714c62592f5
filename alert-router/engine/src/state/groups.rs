//! The groups by their id. A copy of this map shares the groups with it until they change, so a
//! checkpoint can be made of the copy while the engine goes on.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::group::Group;
use crate::names::GroupId;

/// The methods are those of a map.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Groups {
    by_id: BTreeMap<GroupId, Arc<Group>>,
    open_bytes: usize,
    finished_bytes: usize,
}

impl Groups {
    /// The bytes of the groups that still have their alerts.
    pub(crate) fn open_bytes(&self) -> usize {
        self.open_bytes
    }

    /// The bytes of the others, of which only the history is left.
    pub(crate) fn finished_bytes(&self) -> usize {
        self.finished_bytes
    }

    pub(crate) fn len(&self) -> usize {
        self.by_id.len()
    }

    pub(crate) fn contains_key(&self, id: &GroupId) -> bool {
        self.by_id.contains_key(id)
    }

    pub(crate) fn get(&self, id: &GroupId) -> Option<&Group> {
        self.by_id.get(id).map(Arc::as_ref)
    }

    pub(crate) fn get_key_value(&self, id: &GroupId) -> Option<(&GroupId, &Group)> {
        self.by_id
            .get_key_value(id)
            .map(|(id, group)| (id, group.as_ref()))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&GroupId, &Group)> {
        self.by_id.iter().map(|(id, group)| (id, group.as_ref()))
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &Group> {
        self.by_id.values().map(Arc::as_ref)
    }

    /// Not for changes of [`Group::bytes`].
    pub(crate) fn values_mut(&mut self) -> impl Iterator<Item = &mut Group> {
        self.by_id.values_mut().map(Arc::make_mut)
    }

    pub(crate) fn insert(&mut self, id: GroupId, group: Group) {
        self.remove(&id);
        *self.bytes_like(&group) += group.bytes();
        self.by_id.insert(id, Arc::new(group));
    }

    pub(crate) fn remove(&mut self, id: &GroupId) -> Option<Group> {
        let group = self.by_id.remove(id)?;
        *self.bytes_like(&group) -= group.bytes();
        Some(Arc::unwrap_or_clone(group))
    }

    fn bytes_like(&mut self, group: &Group) -> &mut usize {
        if group.alerts.is_empty() {
            &mut self.finished_bytes
        } else {
            &mut self.open_bytes
        }
    }
}

impl Serialize for Groups {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl<'de> Deserialize<'de> for Groups {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut groups = Self::default();
        for (id, group) in BTreeMap::<GroupId, Group>::deserialize(deserializer)? {
            groups.insert(id, group);
        }
        Ok(groups)
    }
}
