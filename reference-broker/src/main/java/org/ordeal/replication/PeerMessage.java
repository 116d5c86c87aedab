package org.ordeal.replication;

import com.alipay.remoting.CustomSerializerManager;
import com.alipay.remoting.DefaultCustomSerializer;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.exception.SerializationException;
import com.alipay.remoting.rpc.RequestCommand;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;

/**
 * Message about identities or repair between members, on the port that JRaft listens on.
 *
 * <pre>
 *   ASK      "I am member, of this incarnation: as which do you know me?"      anybody, to anybody
 *     KNOWN  "I am member, of this incarnation; I know you as about."          about is empty for "not at all";
 *                                                                              reason has my term and log ({@link PeerSurvey})
 *   TAKE_IN  "I have no store; I am member; about: FRESH, or JOINING."         to whoever may lead
 *     WAIT   "not (yet): reason"
 *     MEMBER "the group has you among its members"
 *   ADMIT    "the group, which I lead, is about to add you, incarnation about" the leader, to a fresh member
 *     WAIT   "no: reason"
 *     MEMBER "ready"
 *   RECORDS  "send me the records of the gap about: from, to, index, term"    to anybody ({@link PeerCopies})
 *   BASE     "send me the base image at the position about"
 *     COPY   "about says what I hold; the body is what is intact"
 * </pre>
 *
 * @param group the group's name; a member of another group answers WAIT
 * @param member who speaks
 * @param incarnation the speaker's
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PeerMessage(
    Kind kind,
    String group,
    String member,
    String incarnation,
    String about,
    String reason,
    byte[] body)
    implements Serializable {
  PeerMessage(
      Kind kind, String group, String member, String incarnation, String about, String reason) {
    this(kind, group, member, incarnation, about, reason, new byte[0]);
  }

  enum Kind {
    ASK,
    KNOWN,
    TAKE_IN,
    ADMIT,
    WAIT,
    MEMBER,
    RECORDS,
    BASE,
    COPY
  }

  /** Has bolt write and read these messages our way, not by Hessian. Idempotent. */
  static synchronized void register() {
    var name = PeerMessage.class.getName();
    if (CustomSerializerManager.getCustomSerializer(name) == null) {
      CustomSerializerManager.registerCustomSerializer(name, new Serializer());
    }
  }

  private byte[] encode() throws SerializationException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      for (var text : new String[] {kind.name(), group, member, incarnation, about, reason}) {
        out.writeUTF(text);
      }
      out.write(body);
    } catch (IOException e) {
      throw new SerializationException("The message cannot be written: " + e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  private static PeerMessage decode(byte[] content) throws DeserializationException {
    try (var in = new DataInputStream(new ByteArrayInputStream(content))) {
      return new PeerMessage(
          Kind.valueOf(in.readUTF()),
          in.readUTF(),
          in.readUTF(),
          in.readUTF(),
          in.readUTF(),
          in.readUTF(),
          in.readAllBytes());
    } catch (IOException | IllegalArgumentException e) {
      throw new DeserializationException("The message cannot be read: " + e.getMessage(), e);
    }
  }

  private static final class Serializer extends DefaultCustomSerializer {
    @Override
    public <T extends RequestCommand> boolean serializeContent(T request, InvokeContext context)
        throws SerializationException {
      var command = (RpcRequestCommand) request;
      command.setContent(((PeerMessage) command.getRequestObject()).encode());
      return true;
    }

    @Override
    public <T extends ResponseCommand> boolean serializeContent(T response)
        throws SerializationException {
      var command = (RpcResponseCommand) response;
      command.setContent(((PeerMessage) command.getResponseObject()).encode());
      return true;
    }

    @Override
    public <T extends RequestCommand> boolean deserializeContent(T request)
        throws DeserializationException {
      ((RpcRequestCommand) request).setRequestObject(decode(request.getContent()));
      return true;
    }

    @Override
    public <T extends ResponseCommand> boolean deserializeContent(T response, InvokeContext context)
        throws DeserializationException {
      ((RpcResponseCommand) response).setResponseObject(decode(response.getContent()));
      return true;
    }
  }
}
