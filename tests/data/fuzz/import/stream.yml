spring:
  cloud:
    stream:
      bindings:
        invoice-in-0:
          destination: invoices   # a comment
          group: accounting
          consumer:
            concurrency: 3
      rocketmq:
        binder:
          name-server: 10.20.30.40:9876
          secret-key: sk-hidden
        bindings:
          invoice-in-0:
            consumer:
              subscription: Issued || Voided
              push:
                orderly: true
