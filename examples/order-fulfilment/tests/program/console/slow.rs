use order_fulfilment::incident::Incident;
use sqlx::SqlitePool;

use super::Demo;
use super::browser::{Browser, ENTER};

#[tokio::test]
#[ignore = "needs Chromium"]
async fn chromium_finds_a_stuck_order_and_repairs_it_by_keyboard() {
    let (demo, browser) = (Demo::start(), Browser::start().await);
    let (url, files) = (
        demo.url.clone(),
        demo.folder.path().read_dir().unwrap().next(),
    );
    let file = files.unwrap().unwrap().path().join("ordering.db");
    let ordering = SqlitePool::connect(file.to_str().unwrap()).await.unwrap();
    let status = async || {
        let query =
            sqlx::query_scalar::<_, String>("SELECT status FROM ordering_orders WHERE id = ?");
        query
            .bind(Incident::STUCK_ORDER)
            .fetch_one(&ordering)
            .await
            .unwrap()
    };

    browser.open(&url).await;
    browser
        .wait_for("payment.account: 1 message(s) are dead")
        .await;
    browser.tab_to("id").await;
    browser
        .press(&format!(" {} {ENTER}", Incident::STUCK_ORDER))
        .await;
    browser.wait_for("the account of C-056 is frozen").await;
    // The place is in the column of its service.
    let column = "(cell => cell.closest('table').rows[0].cells[cell.cellIndex].innerText)\
                  (document.querySelector('.stuck').closest('td'))";
    assert_eq!(browser.eval(column).await, "payment");
    assert_eq!(status().await, "placed");
    browser.screenshot("stuck").await;

    browser.tab_to("Requeue…").await;
    browser.press(ENTER).await;
    browser.wait_for("Requeue 1 message(s)").await;
    browser.screenshot("dry-run").await;
    browser.tab_to("reason").await;
    browser
        .press(&format!("the account is open again{ENTER}"))
        .await;
    browser.wait_for("1 message(s) requeued").await;
    browser.screenshot("done").await;
    browser.tab_to("See the effect").await;
    browser.press(ENTER).await;
    // The page refreshes itself while the order continues.
    browser.wait_for("Nothing is stuck").await;
    let text = browser.text().await;
    assert!(
        text.contains("OrderConfirmed") && text.contains("completed"),
        "{text}"
    );
    assert_eq!(status().await, "confirmed");
    browser.screenshot("complete").await;

    browser.open(&format!("{url}audit")).await;
    browser.wait_for("the account is open again").await;
    assert_eq!(browser.warnings().await, serde_json::json!([]));
    demo.stop();
}
