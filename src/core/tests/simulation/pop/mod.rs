//! POP consumption and the gRPC clients, with RocketMQ's default timings.

mod fixture;
mod grpc;
mod order;
mod send;
mod wake;
