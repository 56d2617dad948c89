// SPDX-License-Identifier: Apache-2.0

//! Runs a node in virtual time: the test harness advances its clock and delivers its datagrams.
//!
//! The runtime's clock is paused, and the node's socket is a pair of queues. The crate does not
//! export its message codec, but its UDP socket uses it. Each message is therefore encoded or
//! decoded by sending it over the loopback interface, on a separate runtime.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::{Poll, Waker};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use async_trait::async_trait;
use chitchat::ChitchatEnvelope;
use chitchat::transport::{RecvOutcome, SendOutcome, Socket, Transport, UdpSocket};
use tokio::runtime::{Builder, Runtime};

/// An upper bound that no single step of the node reaches.
const MOST_TURNS: usize = 1_000;
const MOST_DATAGRAM_BYTES: usize = 65_535;
const PATIENCE: Duration = Duration::from_secs(5);

/// The virtual clock and network of the node.
pub struct Laboratory {
    mailbox: Mailbox,
    codec: Codec,
}

/// A datagram that the node sent, with its destination.
pub type Sent = (SocketAddr, Vec<u8>);

impl Laboratory {
    pub fn new() -> Result<Laboratory> {
        Ok(Laboratory {
            mailbox: Mailbox::default(),
            codec: Codec::open()?,
        })
    }

    /// Creates a runtime whose clock is paused until it is advanced explicitly.
    pub fn runtime() -> Result<Runtime> {
        Ok(Builder::new_current_thread()
            .enable_all()
            .start_paused(true)
            .build()?)
    }

    pub fn transport(&self) -> impl Transport {
        self.mailbox.clone()
    }

    /// Delivers a datagram, and returns the datagrams that the node sent in response.
    pub fn receive(
        &self,
        runtime: &Runtime,
        from: SocketAddr,
        datagram: &[u8],
    ) -> Result<Vec<Sent>> {
        let outcome = RecvOutcome {
            from_addr: from,
            envelope: self.codec.decode(datagram)?,
            num_bytes_received: datagram.len(),
        };
        self.mailbox.lock().inbox.push_back(outcome);
        self.step(runtime, Duration::ZERO)
    }

    /// Advances the clock, and returns the datagrams that the node sent meanwhile.
    pub fn step(&self, runtime: &Runtime, time: Duration) -> Result<Vec<Sent>> {
        runtime.block_on(async {
            if !time.is_zero() {
                tokio::time::advance(time).await;
            }
            self.mailbox.settle().await
        })?;
        let outbox = std::mem::take(&mut self.mailbox.lock().outbox);
        outbox
            .into_iter()
            .map(|(to, envelope)| Ok((to, self.codec.encode(envelope)?)))
            .collect()
    }
}

#[derive(Default)]
struct Queues {
    inbox: VecDeque<RecvOutcome>,
    outbox: Vec<(SocketAddr, ChitchatEnvelope)>,
    /// Wakes the node. Present only while it waits for a message or for the next round.
    waiting: Option<Waker>,
}

#[derive(Clone, Default)]
struct Mailbox(Arc<Mutex<Queues>>);

impl Mailbox {
    fn lock(&self) -> MutexGuard<'_, Queues> {
        self.0.lock().unwrap()
    }

    /// Runs the node until it has no more work due. All tasks run on this thread. One of them must
    /// always be runnable, because an idle runtime would advance the clock automatically.
    async fn settle(&self) -> Result<()> {
        let mut quiet = 0;
        for _ in 0..MOST_TURNS {
            // After two wake-ups without progress, no message or round is pending.
            match self.lock().waiting.take() {
                Some(waker) => {
                    quiet += 1;
                    waker.wake();
                }
                None => quiet = 0,
            }
            if quiet > 2 {
                return Ok(());
            }
            tokio::task::yield_now().await;
        }
        anyhow::bail!("the gossip task has ended or is stuck")
    }
}

#[async_trait]
impl Transport for Mailbox {
    async fn open(&self, _: SocketAddr) -> Result<Box<dyn Socket>> {
        Ok(Box::new(self.clone()))
    }
}

#[async_trait]
impl Socket for Mailbox {
    fn local_addr(&self) -> Result<SocketAddr> {
        Ok(SocketAddr::from(([127, 0, 0, 1], 0)))
    }

    async fn send(&mut self, to: SocketAddr, envelope: ChitchatEnvelope) -> Result<SendOutcome> {
        self.lock().outbox.push((to, envelope));
        Ok(SendOutcome { num_bytes_sent: 0 })
    }

    async fn recv(&mut self) -> Result<RecvOutcome> {
        poll_fn(|context| {
            let mut queues = self.lock();
            match queues.inbox.pop_front() {
                Some(outcome) => Poll::Ready(Ok(outcome)),
                None => {
                    queues.waiting = Some(context.waker().clone());
                    Poll::Pending
                }
            }
        })
        .await
    }
}

/// The crate's own encoder and decoder.
struct Codec {
    runtime: Runtime,
    inner: tokio::sync::Mutex<UdpSocket>,
    inner_addr: SocketAddr,
    outer: std::net::UdpSocket,
    outer_addr: SocketAddr,
}

impl Codec {
    fn open() -> Result<Codec> {
        let any = SocketAddr::from(([127, 0, 0, 1], 0));
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let inner = runtime.block_on(UdpSocket::open(any))?;
        let outer = std::net::UdpSocket::bind(any)?;
        outer.set_read_timeout(Some(PATIENCE))?;
        Ok(Codec {
            inner_addr: inner.local_addr()?,
            outer_addr: outer.local_addr()?,
            inner: tokio::sync::Mutex::new(inner),
            outer,
            runtime,
        })
    }

    fn decode(&self, datagram: &[u8]) -> Result<ChitchatEnvelope> {
        self.outer.send_to(datagram, self.inner_addr)?;
        self.runtime.block_on(async {
            let mut inner = self.inner.lock().await;
            let outcome = tokio::time::timeout(PATIENCE, inner.recv())
                .await
                .context("the crate cannot decode it")??;
            Ok(outcome.envelope)
        })
    }

    fn encode(&self, envelope: ChitchatEnvelope) -> Result<Vec<u8>> {
        self.runtime.block_on(async {
            let mut inner = self.inner.lock().await;
            inner.send(self.outer_addr, envelope).await
        })?;
        let mut datagram = vec![0; MOST_DATAGRAM_BYTES];
        let (length, from) = self.outer.recv_from(&mut datagram)?;
        ensure!(from == self.inner_addr, "a foreign datagram");
        datagram.truncate(length);
        Ok(datagram)
    }
}
