//! The groups by their id. A copy of this map shares the groups with it until they change, so a
//! checkpoint can be made of the copy while the engine goes on.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::group::Group;
use crate::names::GroupId;

/// The methods are those of a map.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Groups(BTreeMap<GroupId, Arc<Group>>);

impl Groups {
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn contains_key(&self, id: &GroupId) -> bool {
        self.0.contains_key(id)
    }

    pub(crate) fn get(&self, id: &GroupId) -> Option<&Group> {
        self.0.get(id).map(Arc::as_ref)
    }

    pub(crate) fn get_key_value(&self, id: &GroupId) -> Option<(&GroupId, &Group)> {
        self.0
            .get_key_value(id)
            .map(|(id, group)| (id, group.as_ref()))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&GroupId, &Group)> {
        self.0.iter().map(|(id, group)| (id, group.as_ref()))
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &Group> {
        self.0.values().map(Arc::as_ref)
    }

    pub(crate) fn values_mut(&mut self) -> impl Iterator<Item = &mut Group> {
        self.0.values_mut().map(Arc::make_mut)
    }

    pub(crate) fn insert(&mut self, id: GroupId, group: Group) {
        self.0.insert(id, Arc::new(group));
    }

    pub(crate) fn remove(&mut self, id: &GroupId) -> Option<Group> {
        self.0.remove(id).map(Arc::unwrap_or_clone)
    }
}

impl Serialize for Groups {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl<'de> Deserialize<'de> for Groups {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let groups = BTreeMap::<GroupId, Group>::deserialize(deserializer)?;
        Ok(Self(
            groups
                .into_iter()
                .map(|(id, group)| (id, Arc::new(group)))
                .collect(),
        ))
    }
}
