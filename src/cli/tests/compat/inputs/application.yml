spring:
  cloud:
    stream:
      bindings:
        ship-in-0:
          destination: parcels
          group: shipping
      rocketmq:
        bindings:
          ship-in-0:
            consumer:
              push:
                orderly: true
