# Creates the topic and the consumer group. The lab runs these commands on its local cluster.
# For your own test cluster, with RocketMQ's bin folder on PATH: sh setup.sh NAME_SERVER
: "${1:?Give the address of a name server}"
mqadmin updateTopic -n "$1" -c DefaultCluster -t lockstep-orders -r 1 -w 1 -a +message.type=FIFO
mqadmin updateSubGroup -n "$1" -c DefaultCluster -g lockstep-billing -o false
