//! Calls each supported version of the crate `metrics`. A recorder only receives the metrics of its own version.

macro_rules! facade {
    ($module:ident, $metrics:ident) => {
        pub(super) mod $module {
            use std::sync::Arc;

            pub(in super::super) use ::$metrics::Histogram;
            use ::$metrics::{Key, KeyName, Label, Level, Metadata, with_recorder};

            use super::super::recorder::Labels;
            use super::super::table::{Kind, Metric, Unit};

            const METADATA: Metadata<'static> =
                Metadata::new("outbox_runtime", Level::INFO, Some("outbox_runtime"));

            pub(in super::super) fn describe(metric: &Metric) {
                let (name, meaning) = (KeyName::from(metric.name), metric.meaning.into());
                let unit = Some(match metric.unit {
                    Unit::Count => ::$metrics::Unit::Count,
                    Unit::Seconds => ::$metrics::Unit::Seconds,
                });
                with_recorder(|recorder| match metric.kind {
                    Kind::Counter => recorder.describe_counter(name, unit, meaning),
                    Kind::Gauge => recorder.describe_gauge(name, unit, meaning),
                    Kind::Histogram => recorder.describe_histogram(name, unit, meaning),
                });
            }

            pub(in super::super) fn add(
                metric: &Metric,
                service: &Arc<str>,
                labels: Labels<'_>,
                by: u64,
            ) {
                let key = key(metric, service, labels);
                with_recorder(|recorder| recorder.register_counter(&key, &METADATA).increment(by));
            }

            pub(in super::super) fn set(
                metric: &Metric,
                service: &Arc<str>,
                labels: Labels<'_>,
                value: f64,
            ) {
                let key = key(metric, service, labels);
                with_recorder(|recorder| recorder.register_gauge(&key, &METADATA).set(value));
            }

            pub(in super::super) fn histogram(
                metric: &Metric,
                service: &Arc<str>,
                labels: Labels<'_>,
            ) -> Histogram {
                let key = key(metric, service, labels);
                with_recorder(|recorder| recorder.register_histogram(&key, &METADATA))
            }

            fn key(metric: &Metric, service: &Arc<str>, labels: Labels<'_>) -> Key {
                let service = Label::new("service", Arc::clone(service));
                let others = labels.iter().map(|&(name, value)| {
                    // Events without a handler are parked with an empty consumer name.
                    let value = if value.is_empty() { "(none)" } else { value };
                    Label::new(name, value.to_owned())
                });
                let labels: Vec<_> = std::iter::once(service).chain(others).collect();
                Key::from_parts(metric.name, labels)
            }
        }
    };
}

facade!(v24, metrics_0_24);
facade!(v25, metrics);
