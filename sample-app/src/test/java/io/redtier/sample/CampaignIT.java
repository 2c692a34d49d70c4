package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.icegreen.greenmail.util.GreenMailUtil;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class CampaignIT {
    MailServer mails;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    @Test
    void everybodyGetsOneMailAndWhatWasRefusedCanBeTriedAgain() throws MessagingException {
        mails.refuse("customer-7@example.com");
        int id = ShopUser.anybody()
                .body("{\"subject\": \"Tea f\\u00fcr alle\", \"text\": \"Hello {name}, <b>tea</b>!\"}")
                .post("/admin/campaigns")
                .then()
                .statusCode(202)
                .extract()
                .path("id");
        String path = "/admin/campaigns/" + id;
        eventually("one dead letter").untilAsserted(() -> ShopUser.anybody()
                .get("/admin/campaigns/dead-letters")
                .then()
                .rootPath("findAll { it.campaign == " + id + " }")
                .body("email", equalTo(List.of("customer-7@example.com")), "attempts", equalTo(List.of(3))));
        awaitMissing(path, 1);

        mails.refuseNobody();
        String retry = "/admin/campaigns/dead-letters/" + id + "-7/retry";
        ShopUser.anybody().post(retry).then().statusCode(204);
        awaitMissing(path, 0);
        ShopUser.anybody().post(retry).then().statusCode(404);

        List<MimeMessage> toSeven = Stream.of(mails.received().getReceivedMessages())
                .filter(mail -> isTo(mail, "customer-7@example.com") && isAbout(mail, "Tea für alle"))
                .toList();
        assertThat(toSeven).hasSize(1);
        assertThat(GreenMailUtil.getBody(toSeven.get(0)).strip()).isEqualTo("Hello Customer 7, <b>tea</b>!");
        assertThat(toSeven.get(0).isMimeType("text/plain")).isTrue();
    }

    private static void awaitMissing(String campaign, int missing) {
        eventually("mails sent to all but " + missing).untilAsserted(() -> {
            var progress = ShopUser.anybody().get(campaign).then().extract().jsonPath();
            assertThat(progress.getBoolean("complete")).isTrue();
            assertThat(progress.getInt("queued")).isGreaterThanOrEqualTo(25);
            assertThat(progress.getInt("sent")).isEqualTo(progress.getInt("queued") - missing);
        });
    }

    private static boolean isAbout(MimeMessage mail, String subject) {
        try {
            return subject.equals(mail.getSubject());
        } catch (MessagingException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isTo(MimeMessage mail, String address) {
        try {
            return mail.getRecipients(Message.RecipientType.TO)[0].toString().equals(address);
        } catch (MessagingException e) {
            throw new AssertionError(e);
        }
    }
}
