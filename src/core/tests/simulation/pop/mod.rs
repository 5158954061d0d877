//! POP consumption and the gRPC clients, with RocketMQ's default timings.

mod grpc;
mod order;
mod send;
mod stage;
mod wake;
