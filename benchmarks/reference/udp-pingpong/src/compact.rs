// SPDX-License-Identifier: Apache-2.0
//! The steady-state SYN of protocol version 2, with brief buckets. See docs/internals/protocol.md.

use chitwire::{Entry, MAGIC, SYN};

pub const VERSION: u8 = 2;
const BUCKETS: u8 = 1;
const BUCKET_MEMBERS: usize = 64;
const PLACE_BITS: u32 = 30;

struct Member {
    fingerprint: u64,
    heartbeat: u64,
    max_version: u64,
}

/// The members in digest order, which follows from their fingerprints.
pub struct Roster(Vec<Member>);

impl Roster {
    pub fn new(entries: &[Entry]) -> Roster {
        let member = |e: &Entry| Member { fingerprint: fingerprint(e), heartbeat: e.heartbeat, max_version: e.max_version };
        let mut members: Vec<Member> = entries.iter().map(member).collect();
        members.sort_by_key(|m| m.fingerprint >> (64 - PLACE_BITS));
        Roster(members)
    }

    pub fn bump(&mut self) {
        self.0.iter_mut().for_each(|m| m.heartbeat += 1);
    }

    pub fn syn(&self, cluster: &str) -> Vec<u8> {
        let mut body = Vec::with_capacity(3 * self.0.len());
        let count = buckets(&self.0, 0, &mut body);
        assert!(count < 128, "the count of buckets is written as one byte");
        let head = [VERSION, SYN, BUCKETS, 0, count as u8];
        [&MAGIC.to_le_bytes()[..], &head, &body, &(cluster.len() as u16).to_le_bytes(), cluster.as_bytes()].concat()
    }
}

/// Whether a SYN-ACK is the steady-state response, which lists no member and requests nothing. It shows that the SYN was understood.
pub fn is_usual(answer: &[u8]) -> bool {
    answer.get(4..6) == Some(&[BUCKETS, 0])
}

fn buckets(members: &[Member], bits: u8, out: &mut Vec<u8>) -> usize {
    if members.len() > BUCKET_MEMBERS {
        let (low, high) = members.split_at(members.partition_point(|m| m.fingerprint << bits >> 63 == 0));
        return buckets(low, bits + 1, out) + buckets(high, bits + 1, out);
    }
    out.extend([bits, members.len() as u8]);
    out.extend(check(members, |m| m.heartbeat));
    out.extend(check(members, |m| m.max_version));
    out.extend(members.iter().flat_map(|m| (m.heartbeat as u16).to_le_bytes()));
    1
}

fn check(members: &[Member], number: impl Fn(&Member) -> u64) -> [u8; 4] {
    members.iter().fold(0u32, |sum, m| sum.wrapping_add(mix(m.fingerprint.wrapping_add(number(m))) as u32)).to_le_bytes()
}

fn fingerprint(e: &Entry) -> u64 {
    let identity = [&(e.node_id.len() as u16).to_le_bytes()[..], e.node_id.as_bytes(), &e.generation.to_le_bytes(), &e.addr].concat();
    mix(identity.iter().fold(0xcbf2_9ce4_8422_2325, |hash, &byte| (hash ^ byte as u64).wrapping_mul(0x100_0000_01b3)))
}

fn mix(value: u64) -> u64 {
    let mixed = (value ^ value >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ mixed >> 31
}
