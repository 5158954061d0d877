ClientConfiguration configuration = ClientConfiguration.newBuilder().setEndpoints("10.20.30.40:8081").build();
PushConsumer consumer = provider.newPushConsumerBuilder()
    .setClientConfiguration(configuration)
    .setConsumerGroup("tracking")
    .setSubscriptionExpressions(Collections.singletonMap("parcels", FilterExpression.SUB_ALL))
    .setMessageListener(view -> ConsumeResult.SUCCESS)
    .build();
for (int i = 0; i < 5; i++) {
    producer.send(provider.newMessageBuilder().setTopic("parcels").setMessageGroup("parcel-1").setTag("scan").build());
}
