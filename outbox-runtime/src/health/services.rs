use super::{HealthHandle, Liveness, Readiness, for_probe};

/// The health of several services in one process. Each probe has the worst state of any of them.
#[derive(Debug)]
pub(crate) struct ServicesHealth(pub(crate) Vec<(String, HealthHandle)>);

impl ServicesHealth {
    pub(crate) fn liveness(&self) -> Liveness {
        let stuck = self.reasons(|health| match health.liveness() {
            Liveness::Stuck { reasons } => reasons,
            Liveness::Alive => Vec::new(),
        });
        stuck.map_or(Liveness::Alive, |reasons| Liveness::Stuck { reasons })
    }

    pub(crate) fn readiness(&self) -> Readiness {
        let unready = self.reasons(|health| match health.readiness() {
            Readiness::NotReady { reasons } => reasons,
            Readiness::Ready | Readiness::Degraded { .. } => Vec::new(),
        });
        if let Some(reasons) = unready {
            return Readiness::NotReady { reasons };
        }
        let degraded = self.reasons(|health| match health.readiness() {
            Readiness::NotReady { reasons } | Readiness::Degraded { reasons } => reasons,
            Readiness::Ready => Vec::new(),
        });
        degraded.map_or(Readiness::Ready, |reasons| Readiness::Degraded { reasons })
    }

    /// The reasons of all services, each after its service's name. `None` if there is none.
    fn reasons(&self, of: impl Fn(&HealthHandle) -> Vec<String>) -> Option<Vec<String>> {
        let named = self.0.iter().flat_map(|(name, health)| {
            let reasons = of(health).into_iter();
            reasons.map(move |reason| format!("{name}: {reason}"))
        });
        Some(for_probe(named.collect())).filter(|reasons| !reasons.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_service_decides() {
        let [shop, mail] = [HealthHandle::new(), HealthHandle::new()];
        let all = ServicesHealth(vec![
            ("shop".to_owned(), shop.clone()),
            ("mail".to_owned(), mail.clone()),
        ]);
        assert_eq!(all.readiness(), Readiness::Ready);
        shop.degrade("relay", "no broker");
        assert_eq!(all.readiness().to_string(), "degraded: shop: no broker");
        mail.make_unready("database", "no answer");
        assert_eq!(all.readiness().to_string(), "not ready: mail: no answer");
        assert_eq!(all.liveness(), Liveness::Alive);
        mail.fail_start(vec!["no table".to_owned()]);
        assert_eq!(all.liveness().to_string(), "stuck: mail: no table");
    }
}
